import { spawnSync } from 'node:child_process';
import {
  copyFileSync,
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { buildBundle } from '../bundle/bundle.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import type { Topology } from '../design/model/topology.ts';
import { buildSite, urlHost } from '../design/site/site.ts';

/** The programs that `simulated-hosts.sh` plays. */
const played = `ssh scp sudo sleep timeout bash script install.sh containerd kubelet init.sh join-values.sh
join.sh encryption.sh kubeadm kubectl crictl etcdctl systemctl ip ss getent curl gen-certs.sh openssl terraform`;

/** The only real programs. None of them reaches a network. */
const real = `sh sed grep cat cut tr head tail ls mkdir mv rm mktemp date dirname basename cksum xargs
base64 ps sort paste wc`;

/**
 * Unpacks the bundle of a design next to hosts that are folders. `setup.sh`, `on` and the commands of
 * the steps are real. The scripts and programs that they start on a host are not.
 * @param exported a folder with the bundle, to use instead of building it
 */
export function simulatedHosts(design: Topology, exported?: string) {
  const root = mkdtempSync(path.join(tmpdir(), 'quorate-hosts-'));
  const write = (file: string, content = '', mode = 0o644): void => {
    mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
    writeFileSync(path.join(root, file), content, { mode });
  };
  const folder = path.join(root, 'bundle');
  if (exported === undefined) {
    const { files } = buildBundle(design, { language: 'en' });
    for (const file of files) write(`bundle/${file.path}`, file.content, file.mode);
  } else cpSync(exported, folder, { recursive: true });
  write('bundle/pki/gen-certs.sh', 'gen-certs.sh\n');
  write('bundle/checks/hosts.sh', 'echo ready\n');

  const site = buildSite(indexTopology(design));
  for (const { name, address = name } of site.hosts) {
    write(`hosts/addresses/${address}`, `${name}\n`);
    write(`hosts/${name}/url`, `https://${urlHost(address)}\n`);
    write(`hosts/${name}/etc/kubernetes/admin.conf`, 'kind: Config\n');
    write(`hosts/${name}/var/backups/etcd/.keep`);
  }
  for (const folder of ['hosts/cluster', 'hosts/operator', 'bin']) write(`${folder}/.keep`);
  const program = path.join(root, 'program');
  copyFileSync(path.join(import.meta.dirname, 'simulated-hosts.sh'), program);
  chmodSync(program, 0o755);
  for (const name of played.split(/\s/)) symlinkSync(program, path.join(root, 'bin', name));
  for (const name of real.split(/\s/)) {
    const found = [`/usr/bin/${name}`, `/bin/${name}`].find((file) => existsSync(file));
    if (found !== undefined) symlinkSync(found, path.join(root, 'bin', name));
  }

  const shell = (words: readonly string[], lazy: readonly [string, string] = ['none', 'none']) => {
    const { status, stdout, stderr } = spawnSync('/bin/sh', words, {
      cwd: root,
      encoding: 'utf8',
      timeout: 540_000,
      env: {
        PATH: path.join(root, 'bin'),
        HOSTS: path.join(root, 'hosts'),
        API: site.endpoint.addresses.join(' '),
        LAZY: lazy[0],
        SKIPS: lazy[1],
      },
    });
    return { status, said: stdout + stderr };
  };

  const script = readFileSync(path.join(folder, 'setup.sh'), 'utf8');
  return {
    site,
    folder,
    steps: Array.from(
      script.matchAll(/^step (\d+) (.*?)( looks)?$/gm),
      ([, number = '', title = '', looks]) => ({
        number,
        title,
        looks: looks !== undefined,
      }),
    ),
    /** Notes a fact of `simulated-hosts.sh`, such as `cluster/dns`. */
    happen: (fact: string): void => write(`hosts/${fact}`),
    /** @param lazy a host, and the action that does nothing there although it reports success */
    setup: (words: readonly string[] = [], lazy?: readonly [string, string]) =>
      shell(['bundle/setup.sh', ...words], lazy),
    /** Runs a command of the operator, next to the folder `bundle`. */
    run: (command: string) => shell(['-c', command]),
    remove: (): void => rmSync(root, { recursive: true, force: true }),
  };
}
