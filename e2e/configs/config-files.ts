/** “Config files” in a folder, next to stand-in hosts. */
import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { onTestFinished } from 'vitest';
import { buildDesignBundleInSteps } from '../../src/bundle/design-bundle.ts';
import { hostFilesByPath } from '../../src/bundle/files.ts';
import { withChecksumList } from '../../src/bundle/zip/checksum-list.ts';
import { indexTopology } from '../../src/design/graph/topology-index.ts';
import { runToEnd } from '../../src/design/model/utils/run-to-end.ts';
import type { Topology } from '../../src/design/model/topology.ts';
import { buildSite } from '../../src/design/site/site.ts';
import {
  inOpenShell,
  ansiblePlaybook,
  withJoinValues,
  type TypedStep,
} from '../../src/testing/outputs/readme-steps.ts';
import { runCommands } from '../../src/testing/edits/run-commands.ts';
import { topology } from '../../src/testing/topology-builder.ts';
import { inNetns } from './tools.ts';

/** The programs that `config-readme.sh` plays. The others are real, such as tar, openssl and keepalived. */
const standIns =
  'on ssh sudo sleep modprobe sysctl systemctl ip curl kubectl kubeadm etcdctl crictl journalctl bash python-on';

/** Unpacks “Config files” with mode 777, as a folder on Windows has it, beside hosts without files. */
export function unpackConfigFiles(design: Topology) {
  const root = mkdtempSync(path.join(tmpdir(), 'quorate-readme-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const write = (file: string, text: string): void => {
    mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
    writeFileSync(path.join(root, file), text);
    chmodSync(path.join(root, file), 0o777);
  };
  const { files } = runToEnd(buildDesignBundleInSteps(design, 'en', { download: 'configs' }));
  // The other scripts in `tools/` need a cluster, and have their own tests.
  for (const file of withChecksumList(files))
    write(`zip/${file.path}`, /^tools\/(?!copy|check-)/.test(file.path) ? '' : file.content);
  const { hosts } = buildSite(indexTopology(design));
  for (const { name, address } of hosts) write(`hosts/address-${address}`, name);
  mkdirSync(path.join(root, 'bin'));
  for (const name of standIns.split(' '))
    symlinkSync(path.join(import.meta.dirname, 'config-readme.sh'), path.join(root, 'bin', name));
  const readme = readFileSync(path.join(root, 'zip/README.md'), 'utf8');
  let printed = '';

  /** Types steps until one fails. Returns whether all have passed. */
  const type = async (steps: readonly TypedStep[]): Promise<boolean> => {
    for (const { hosts: names, block } of steps) {
      if (block === undefined) continue;
      const filled = withJoinValues(block, printed).replace('/usr/local/bin/etcdctl', 'etcdctl');
      const commands = names.map((name) => `on ${name} "$BLOCK"`);
      const script = commands.join(' && ') || inOpenShell(`${root}/shell`, filled);
      const { status, stdout, stderr } = await inNetns(
        `set +eu; export PATH=${root}/bin:$PATH HOSTS=${root}/hosts; cd ${root}/zip\n${script}`,
        { interfaces: ['ens192'], env: { BLOCK: inOpenShell('/root/shell', filled) } },
      );
      printed += stdout + stderr;
      if (status !== 0) return false;
    }
    return true;
  };
  return {
    root,
    readme,
    type,
    printed: () => printed,
    /** Deletes the other files of a host from the zip, because Ansible takes a second for each. */
    keepOnly: (name: string, ...kept: string[]): void => {
      const folder = path.join(root, 'zip/hosts', name);
      for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
        const inZip = path.join(folder, file);
        if (statSync(inZip).isFile() && !kept.includes(`/${file}`)) rmSync(inZip);
      }
    },
    /**
     * The files of the zip that a host lacks, or has with another content, mode or owner.
     * @param names the hosts to look at, by default all
     */
    wrongFiles: (...names: string[]) =>
      hosts
        .filter(({ name }) => names.length === 0 || names.includes(name))
        .flatMap((at) =>
          [...hostFilesByPath(at, files)].flatMap(([file, { content }]) => {
            const copy = path.join(root, 'hosts', at.name, file);
            const { mode, uid } = statSync(copy, { throwIfNoEntry: false }) ?? {};
            const isRight =
              mode === 0o100644 && uid === 0 && readFileSync(copy, 'utf8') === content;
            return isRight ? [] : at.name + file;
          }),
        ),
  };
}

export function designOf(
  builder: ReturnType<typeof topology>,
  settings: Partial<Topology['cluster']> = {},
): Topology {
  return builder
    .workers(1)
    .cluster({ podNetwork: 'https://example.com/network.yaml', ...settings })
    .with(({ hosts }) => {
      for (const host of hosts) host.interface = 'ens192';
    })
    .build();
}

export const typedStep = (block: string, ...hosts: string[]): TypedStep => ({
  outcome: '',
  title: '',
  hosts,
  block,
});

/** `copy.sh` with these options and hosts. Its time grows with the number of hosts. */
export const copyStep = (...words: string[]): TypedStep =>
  typedStep(['sh tools/copy.sh', ...words].join(' '));

export const behindPair = () => topology().stacked(3).loadBalancers(2).vip('10.0.0.100');
const withKubeVip = () => topology().stacked(3).kubeVip('10.0.0.100');
export const designs = {
  'stacked etcd': () => designOf(behindPair(), { sshUser: 'ops', encryptSecrets: true }),
  'external etcd': () =>
    designOf(topology().controlPlanes(3).externalEtcd(3).loadBalancers(2).vip('10.0.0.100')),
  'kube-vip': () => designOf(withKubeVip()),
  k3s: () => designOf(withKubeVip(), { installer: 'k3s' }),
  RKE2: () =>
    runCommands(designOf(behindPair()), {
      type: 'update-settings',
      part: 'cluster',
      patch: { installer: 'rke2' },
    }),
};

/** The step that runs the tasks of `OPERATIONS.md`. Ansible's modules run on the stand-in hosts. */
export function playbookStep(root: string, options = ''): TypedStep {
  const operations = readFileSync(path.join(root, 'zip/OPERATIONS.md'), 'utf8');
  writeFileSync(path.join(root, 'zip/copy.yaml'), ansiblePlaybook(operations));
  const python = `'{"ansible_python_interpreter": "${root}/bin/python-on {{ inventory_hostname }}"}'`;
  return typedStep(
    `ANSIBLE_REMOTE_TMP=${root}/ansible ansible-playbook -i inventory.yaml -c local -e ${python} ${options} copy.yaml </dev/null >log 2>&1 && cat log || { cat log; false; }`,
  );
}
