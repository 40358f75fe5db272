import type { Command } from '../../../../design/commands/command.ts';
import {
  quotedPathText,
  withoutSecrets,
  findSecrets,
  type FoundSecret,
} from '../../../../design/model/secrets/secrets.ts';
import {
  publishableDesign,
  splitSecretSettings,
} from '../../../../design/model/secrets/publishable-design.ts';
import { elementCollections, type Topology } from '../../../../design/model/topology.ts';
import {
  type Subject,
  type Violation,
  clusterSettings,
  networkSettings,
} from '../../../conditions/condition.ts';
import { groupBy } from '../../../../design/model/utils/group-by.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

/** Maximum number of locations in the message. The fix covers all of them. */
const NAMED = 3;

/**
 * Reports keys, tokens and passwords that a user or another program has put into the design.
 * Only `setting` is an error, and it also holds for `***`. So a link or an export, which has no
 * secrets, gets the verdict of its design.
 */
export const rule = ruleOnDesign({
  id: 'security/secret-in-bundle',
  severity: 'error',
  title: 'Secret in the design',
  says: {
    setting:
      'The config files omit {names}, because {count|its value is a secret|their values are secrets}.',
    privateKey:
      'The design contains a private key at {place}. It is masked in exports, links and images, but anyone with the design file can read it.',
    token:
      'The design contains a token or secret key at {place}. It is masked in exports, links and images, but anyone with the design file can read it.',
    certificateKey:
      'The design contains a kubeadm certificate key at {place}. It is masked in exports, links and images, but anyone with the design file can read it.',
    password:
      'The design contains a password at {place}. It is masked in exports, links and images, but anyone with the design file can read it.',
  },
  why: 'Anyone who can read a design file, for example in a repository, can read the secrets in it. Quorate never writes these secrets to a config file.',
  remedy:
    'Remove the secret from the design. If anyone else has had access to the design file, rotate the secret wherever it is used.',
  remedies: {
    setting:
      'Remove the setting, or use a flag that reads the secret from a file. If you set it on the hosts yourself, waive this problem.',
  },
  brief: { en: 'The config files omit a setting that contains a secret' },
  references: [
    'kubeadm init, "Uploading control-plane certificates to the cluster": https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-init/',
    'Kubernetes, Authenticating with Bootstrap Tokens: https://kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens/',
  ],
  wrong: ({ topology }) => [...settingProblems(topology), ...storedSecretProblems(topology)],
  fix: (index, _, { messageId, targets: [target] }) => ({
    suggestion: 'Remove the secret from the design',
    edit: (draft) => {
      const key = `${messageId} ${target.id}`;
      const isSetting = messageId === 'setting';
      const found = (design: Topology) =>
        isSetting ? groupSettings(design).get(target.id) : groupSecrets(design).get(key);
      // Go backwards, because removing a note shifts the indexes in the later paths.
      for (const { path } of found(index.topology)?.toReversed() ?? []) {
        const { topology } = draft.index;
        const source = isSetting ? splitSecretSettings(topology).rest : topology;
        const command = removeSecretCommand(source, path);
        if (command === undefined) return draft.refuse();
        draft.run(command);
      }
      if (found(draft.index.topology) !== undefined) draft.refuse();
    },
  }),
});

function settingProblems(topology: Topology): Violation<'setting'>[] {
  return Array.from(groupSettings(topology).values(), (settings) => ({
    says: 'setting',
    data: { names: settings.map(({ name }) => name), count: settings.length },
    on: [elementWithSecret(topology, settings[0])],
  }));
}

function storedSecretProblems(topology: Topology): Violation<FoundSecret['kind']>[] {
  return Array.from(groupSecrets(topology).values(), (secrets) => {
    const [first] = secrets;
    const places = secrets.slice(0, NAMED).map(({ path }) => quotedPathText(path));
    return {
      says: first.kind,
      data: { place: secrets.length > NAMED ? [...places, '…'] : places },
      on: [elementWithSecret(topology, first)],
      // A word after “password:” in a note need not be one.
      severity: first.kind === 'password' && secrets.every(isInNote) ? 'info' : 'warning',
    };
  });
}

const isInNote = ({ path: [part, key] }: FoundSecret): boolean =>
  part === 'notes' || (part === 'metadata' && key === 'description');

/** Groups the flags and fields that the config files leave out by the element that has them. */
function groupSettings(topology: Topology) {
  return groupBy(
    splitSecretSettings(topology).dropped,
    (each) => elementWithSecret(topology, each).id,
  );
}

/** Groups the other secrets by kind and by the element that contains them. */
function groupSecrets(topology: Topology): Map<string, [FoundSecret, ...FoundSecret[]]> {
  const { dropped } = splitSecretSettings(topology);
  const all = publishableDesign(topology) === topology ? [] : findSecrets(topology);
  const others = all.filter(
    ({ path }) => !dropped.some((each) => each.path.every((part, at) => part === path[at])),
  );
  return groupBy(others, (secret) => `${secret.kind} ${elementWithSecret(topology, secret).id}`);
}

/**
 * Returns the element that contains the secret, otherwise its settings section. Anything else is
 * reported on the cluster settings.
 */
function elementWithSecret(
  topology: Topology,
  { path: [part, at] }: Pick<FoundSecret, 'path'>,
): Subject {
  const collection = elementCollections.find((each) => each === part);
  const element = collection && typeof at === 'number' ? topology[collection][at] : undefined;
  return element ?? (part === 'network' ? networkSettings : clusterSettings);
}

const parts = ['metadata', 'cluster', 'network', 'assumptions', 'checks', 'views'] as const;

/**
 * Returns the edit that cleans the property with the secret. Undefined if no edit can change it.
 */
function removeSecretCommand(topology: Topology, path: FoundSecret['path']): Command | undefined {
  const [part, second, third] = path;
  const collection = elementCollections.find((each) => each === part);
  if (collection !== undefined) {
    const element = typeof second === 'number' ? topology[collection][second] : undefined;
    if (element === undefined || typeof third !== 'string') return undefined;
    const value = (element as Readonly<Record<string, unknown>>)[third];
    return {
      type: 'update-element',
      collection,
      id: element.id,
      patch: { [third]: withoutSecrets(value, [third]) },
    };
  }
  const note = part === 'notes' && typeof second === 'number' && topology.notes?.[second];
  if (note && third === 'text') {
    const text = withoutSecrets(note.text, [third]);
    return typeof text === 'string' && text.trim() !== ''
      ? { type: 'update-note', id: note.id, text }
      : { type: 'remove-note', id: note.id };
  }
  const settings = parts.find((each) => each === part);
  if (settings === undefined || typeof second !== 'string') return undefined;
  const value = (topology[settings] as Readonly<Record<string, unknown>>)[second];
  const patch = { [second]: withoutSecrets(value, [second]) };
  return { type: 'update-settings', part: settings, patch };
}
