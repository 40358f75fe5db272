import { commandWords, type CommandWord, type GivenOption } from '../text/command-words.ts';

/** Programs whose flags must not be mistaken for etcd's flags of the same name. */
const others = new Set([
  'etcdctl',
  'etcdutl',
  'docker',
  'podman',
  'nerdctl',
  'kubectl',
  'kubeadm',
  'kube-apiserver',
]);

/** Flags that only etcd has. One of them identifies an etcd command. */
const telling =
  /^(?:initial-cluster|initial-advertise-peer-urls|advertise-client-urls|listen-(?:peer|client)-urls)$/;

/**
 * The flags of every etcd that a text starts or configures, as flags or as `ETCD_…` variables: an
 * environment file, a unit, a script, a pod, a Compose file. One list per member.
 */
export function etcdFlagsPerMember(text: string): readonly (readonly GivenOption[])[] {
  const words = commandWords(text.replace(/\{\{[^{}\n]*\}\}/g, '{{}}'));
  const commands: GivenOption[][] = [[]];
  let version: GivenOption | undefined;
  // Whether the following flags belong to etcd. False in a script until it starts `etcd`. In a pod,
  // the image may imply the command.
  let isEtcd = !text.startsWith('#!');
  const add = (name: string, value: string, line: number): void => {
    const isNext = name === 'name' && commands.at(-1)?.some((option) => option.name === name);
    if (isNext === true) commands.push([]);
    commands.at(-1)?.push({ name, value, line });
  };
  for (let at = 0; at < words.length; at += 1) {
    const { text: word, line } = words[at] ?? { text: '', line: 1 };
    const next = words[at + 1]?.text;
    const program = (word.split(/[/=]/).at(-1) ?? '').replace(/(?:-amd64)?(?::[\w.-]+)?$/, '');
    const [, release] = /\betcd(?:-amd64)?:v?(3\.\d+\.\d+)/.exec(word) ?? [];
    const [, flag, given] = /^--?([a-z][a-z0-9-]+)(?:=([\s\S]*))?$/.exec(word) ?? [];
    const [, variable, assigned] = /(?:^|=)ETCD_([A-Z][A-Z0-9_]*)(=[\s\S]*|:|)$/.exec(word) ?? [];
    if (release !== undefined) version = { name: 'version', value: release, line };
    if (variable !== undefined) {
      // `NAME=value`, `NAME: value`, and in a pod `name: NAME` and `value: …`.
      const value =
        assigned === ':' ? next : assigned === '' ? podEnvValue(words, at) : assigned?.slice(1);
      if (value !== undefined && value !== '') {
        add(variable.toLowerCase().replaceAll('_', '-'), value, line);
      }
    } else if (flag !== undefined && isEtcd) {
      const isBare = given === undefined && (next === undefined || /^-|^\w+:$/.test(next));
      add(flag, given ?? (isBare ? 'true' : (next ?? '')), line);
      if (given === undefined && !isBare) at += 1;
    } else if (program === 'etcd' && next?.startsWith('-') === true) {
      isEtcd = true;
    } else if (others.has(program)) {
      isEtcd = false;
    }
  }
  return commands
    .filter((options) => options.some(({ name }) => telling.test(name)))
    .map((options) => (version === undefined ? options : [...options, version]));
}

function podEnvValue(words: readonly CommandWord[], at: number): string | undefined {
  return words[at + 1]?.text === 'value:' ? words[at + 2]?.text : undefined;
}
