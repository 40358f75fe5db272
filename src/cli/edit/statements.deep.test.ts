/** The verdict rests on what the user has stated, and not on how or in which order it was entered. */
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { parseTopology } from '../../design/model/parsing/parse-topology.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { haproxyFile } from '../../testing/imports/imported.ts';
import { judge } from '../../verdict/judge/judge.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

let count = 0;

/** Writes a design with the command `start`, and then runs `quorate edit` with each of `edits`. */
async function designAfter(
  start: string,
  ...edits: string[]
): Promise<Topology & { file: string }> {
  const file = `${(count += 1)}.topology.json`;
  for (const line of [`${start} -o ${file}`, ...edits.map((each) => `edit ${file} ${each}`)]) {
    const { status, err } = await runCli(line);
    if (status === 2) throw new Error(`${line}: ${err}`);
  }
  const read = parseTopology(JSON.parse(readFileSync(file, 'utf8')));
  if (!read.ok) throw new Error(`${file} is no design`);
  return { ...read.topology, file };
}

const colourOf = (design: Topology) => judge(indexTopology(design)).colour;

function importOf(file: string, ...lines: string[]): string {
  writeFileSync(file, `${lines.join('\n')}\n`);
  return `import ${file}`;
}

const version = '--set cluster.kubernetesVersion=1.35.3';

describe('an import of configs', () => {
  const k0s = () =>
    importOf(
      'k0sctl.yaml',
      'apiVersion: k0sctl.k0sproject.io/v1beta1\nkind: Cluster\nspec:\n  hosts:',
      ...['controller', 'controller', 'controller', 'worker'].map(
        (role, at) => `    - {role: ${role}, ssh: {address: 192.168.50.1${at}}}`,
      ),
    );

  it('gives the same design for the version and the installer in either order', async () => {
    const [start, rke2] = [importOf('haproxy.cfg', haproxyFile()), '--set cluster.installer=rke2'];
    const one = await designAfter(start, version, rke2);
    const other = await designAfter(start, rke2, version);
    expect(readFileSync(one.file, 'utf8')).toBe(readFileSync(other.file, 'utf8'));
  });

  it('counts no planned proxy until the user says that the cluster is not installed', async () => {
    const answers = ['--apply load-balancers:no', version];
    const running = await designAfter(k0s(), ...answers);
    const planned = await designAfter(k0s(), ...answers, '--set checks.running=false');
    expect(colourOf(running)).toBe('red');
    expect(colourOf(planned)).not.toBe('red');
    expect((await runCli(`diff ${running.file} ${planned.file}`)).out).toContain('Running cluster');
  });

  it('does not differ from an older import, which lacks `checks.running`', async () => {
    const { file, checks, ...design } = await designAfter(k0s());
    const old = {
      ...design,
      apiVersion: 'quorate/v1',
      checks: { ...checks, running: undefined, imported: true },
    };
    writeFileSync('old.topology.json', JSON.stringify(old));
    expect((await runCli(`diff old.topology.json ${file}`)).status).toBe(0);
  });
});

it('says what cannot be built for a list of hosts, with and without the version', async () => {
  const masters = [1, 2, 3].map((n) => `cp${n},master+etcd,10.1.0.1${n}`);
  const start = importOf('hosts.csv', 'name,role,ip', ...masters, 'wk1,worker,10.1.0.21');
  const edits = ['--do "endpoint kind=kube-vip"', '--set cluster.installer=kubeasz'];
  for (const more of [[], [version]]) {
    const design = await designAfter(start, ...edits, ...more);
    expect(renderMessage(judge(indexTopology(design)).sentence, 'en')).toMatch(/^Cannot be built/);
  }
});

it('does not take the installer’s version for the answer of a list of hosts', async () => {
  const start = importOf('one.csv', 'name,role,ip', 'cp1,master+etcd,10.1.0.11');
  const design = await designAfter(start, '--set cluster.installer=k3s');
  expect(design.checks.unknown).toContainEqual({ fact: 'kubernetes-version' });
});

describe('hosts in three zones and one network', () => {
  const hosts = ['a', 'a', 'b', 'b', 'c'].map((zone, at) => ({
    name: `h${at}`,
    rest: `192.168.50.1${at},zone-${zone}`,
  }));
  const listed = () =>
    importOf(
      'zones.csv',
      'name,role,ip,zone',
      ...hosts.map(({ name, rest }, at) => `${name},${at % 2 ? 'lb' : 'master+etcd'},${rest}`),
      'vip,vip,192.168.50.100,',
    );
  const found = () => {
    writeFileSync(
      'own.csv',
      ['name,ip,zone', ...hosts.map((each) => `${each.name},${each.rest}`)].join('\n'),
    );
    return 'design --survive zone,host --hosts own.csv';
  };
  it.each<[string, () => string, string[]]>([
    ['a list', listed, ['--apply line:zone-3:yes']],
    ['the finder', found, ['--vip 192.168.50.100']],
  ])('are green from %s only after “Same VLAN”', async (_, start, edits) => {
    const open = await designAfter(start(), ...edits);
    expect(open.network.hostSubnets.filter(({ stretched }) => stretched)).toEqual([]);
    const answer = `--apply subnet:${open.endpoints[0]?.id}:yes`;
    const answered = await designAfter(start(), ...edits, answer);
    expect([open, answered].map(colourOf)).toEqual(['amber', 'green']);
  });

  it('stay green from a template, which specifies its VLAN', async () => {
    const fill = '--do "addresses network=192.168.50.0/24"';
    expect(colourOf(await designAfter('new --template stacked-3-zones', fill))).toBe('green');
  });
});
