import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import type { Topology } from '../../src/design/model/topology.ts';
import {
  distributionDesign,
  distributionSamples,
} from '../../src/testing/designs/distribution-designs.ts';
import { unpackBundle } from './bundles.ts';
import { describeWith, programPath, runProgram } from './tools.ts';

const samplesOf = (...ids: string[]) =>
  distributionSamples().filter(({ installer }) => ids.includes(installer));
const read = (...parts: string[]): string => readFileSync(path.join(...parts), 'utf8');

function unpack(design: Topology) {
  const unpacked = unpackBundle(design);
  onTestFinished(unpacked.remove);
  const blocks = read(unpacked.folder, 'README.md').match(/(?<=```sh\n)[^`]+/g) ?? [];
  /** The first commands of the README that have this text. */
  const commands = (text: string): string => blocks.find((each) => each.includes(text)) ?? 'false';
  return { ...unpacked, commands };
}

/** The keys of a file that a list from the installer's source lacks, or has with another type. */
function strangeKeys(list: string, file: unknown): string[] {
  const rows = read(import.meta.dirname, 'installer-keys', `${list}.txt`)
    .split('\n')
    .filter((line) => /^\w/.test(line))
    .map((line) => line.split(' '));
  const visit = (value: unknown, at: string): string[] => {
    const row = rows.find(([key]) => key === at || key === at.replace(/\.[^.]+$/, '.*'));
    if (row !== undefined) {
      const [, type, choices] = row;
      const fits = type === undefined || type.replace('integer', 'number') === typeof value;
      return fits && choices?.split('|').includes(String(value)) !== false ? [] : [at];
    }
    if (Array.isArray(value)) return value.flatMap((each) => visit(each, `${at}[]`));
    if (typeof value !== 'object' || value === null) return [at];
    return Object.entries(value).flatMap(([key, each]) =>
      visit(each, at === '' ? key : `${at}.${key}`),
    );
  };
  return visit(file, '');
}

it.each(samplesOf('k3s', 'rke2'))('$installer has every key: $setting', ({ installer, design }) => {
  const { hosts, bundle } = unpack(design);
  const checked = hosts.flatMap(({ folder, controlPlane, etcd }) =>
    bundle.files
      .filter(
        (file) =>
          file.path.startsWith(`${folder}/`) && /\/(?:config|first-start)\.yaml$/.test(file.path),
      )
      .map(({ content }) =>
        strangeKeys(`${installer}-${(controlPlane ?? etcd) ? 'server' : 'agent'}`, parse(content)),
      ),
  );
  expect(checked.length).toBeGreaterThan(3);
  expect(checked.flat()).toEqual([]);
});

it.each(samplesOf('k0s'))('k0s has every key: $setting', ({ design }) => {
  const file = parse(read(unpack(design).folder, 'tools/k0s/k0sctl.yaml')) as {
    spec: { k0s: { config: { spec: object } } };
  };
  expect(strangeKeys('k0sctl', file)).toEqual([]);
  expect(strangeKeys('k0s', { spec: file.spec.k0s.config.spec })).toEqual([]);
});

it.each([
  ['k3s-server', 'cni: canal'],
  ['k3s-agent', 'tls-san: [a]'],
  ['rke2-server', 'cluster-init: true'],
  ['rke2-agent', 'flannel-iface: eth0'],
  ['k0sctl', 'spec: { hosts: [{ name: a }] }'],
  ['k0s', 'spec: { network: { podCidr: a } }'],
  ['k0s', 'spec: { api: { extraArgs: { v: 2 } } }'],
])('the list %s refuses %s', (list, text) => {
  expect(strangeKeys(list, parse(text))).toHaveLength(1);
});

it.each(['talos', 'k0s'] as const)(
  'the README of %s gives Helm the kubeconfig and the values',
  async (installer) => {
    const design = distributionDesign({ installer });
    const { folder, commands } = unpack({
      ...design,
      cluster: { ...design.cluster, podNetwork: 'calico' },
    });
    const standIn = '#!/bin/sh\necho "$1 $KUBECONFIG"; case $* in *"-f -") cat ;; esac\n';
    for (const name of ['helm', 'kubectl'])
      writeFileSync(path.join(folder, name), standIn, { mode: 0o755 });
    const { stdout } = await runProgram('sh', ['-c', commands('helm') + commands('kubectl wait')], {
      cwd: folder,
      env: { PATH: `${folder}:/usr/bin:/bin`, ATTEMPTS: '1' },
    });
    expect(stdout).toMatch(/apply private.*template.*upgrade private.*ipPools.*wait private/s);
  },
);

/** The secrets from the first run of the step. Their RSA key takes seconds, so later runs keep them. */
let secrets: string | undefined;

/** Runs the step of the README that makes and validates the configurations. It contacts no node. */
async function generate(
  { folder, commands }: ReturnType<typeof unpack>,
  filled: Record<string, string> = {},
) {
  const script = `talosctl() { "$TALOSCTL" "$@"; }\n${commands('gen config')}`;
  const secretsFile = path.join(folder, 'private/secrets.yaml');
  if (secrets !== undefined) {
    mkdirSync(path.dirname(secretsFile), { recursive: true });
    writeFileSync(secretsFile, secrets);
  }
  const result = await runProgram('sh', ['-ec', script], {
    cwd: folder,
    env: {
      DISK: '/dev/vdb',
      TIME_SERVER: 'ntp.corp',
      IMAGE: 'factory.corp/talos:v1',
      ...filled,
      HOME: folder,
      TALOSCTL: programPath('talosctl'),
    },
  });
  if (result.status === 0) secrets = read(secretsFile);
  return result;
}

describeWith(['talosctl'], 'talosctl', () => {
  it.each(samplesOf('talos'))('accepts the patches: $setting', async ({ design }) => {
    const unpacked = unpack(design);
    const { status, stdout, stderr } = await generate(unpacked);
    expect(status, `${stderr}`).toBe(0);
    const nodes = unpacked.hosts.filter((at) => (at.controlPlane ?? at.worker) !== undefined);
    expect(stdout.match(/is valid/g)).toHaveLength(nodes.length);
    const [main, ...more] = parseAllDocuments(
      read(unpacked.folder, `private/node-${nodes[0]!.name}.yaml`),
    );
    expect(more.map((each) => each.toJS().ntp)).toContainEqual({ servers: ['ntp.corp'] });
    expect(JSON.stringify(main).includes('exclude-from-external')).toBe(
      nodes.some((at) => at.worker),
    );
    const { podSubnets, serviceSubnets } = design.cluster;
    expect(main?.toJS()).toMatchObject({
      machine: {
        type: 'controlplane',
        kubelet: { image: `ghcr.io/siderolabs/kubelet:v${design.cluster.kubernetesVersion}` },
        install: { disk: '/dev/vdb', image: 'factory.corp/talos:v1' },
      },
      cluster: { network: { podSubnets, serviceSubnets } },
    });
  });

  it.each([
    ['advertisedSubnets', 'advertisedSubnet', /unknown keys/],
    ['auto: "off"', '', /hostname/],
  ])('refuses a patch without %s', async (right, wrong, reason) => {
    const unpacked = unpack(distributionDesign({ installer: 'talos' }));
    const [file = ''] = unpacked.find(/\/talos\.yaml$/);
    writeFileSync(file, read(file).replace(right, wrong));
    const { status, stderr } = await generate(unpacked);
    expect(status).toBe(1);
    expect(stderr).toMatch(reason);
  });

  it.each([
    ['plain', true],
    ['company', false],
  ] as const)('needs a time server only behind a proxy: %s', async (setting, passes) => {
    const unpacked = unpack(distributionDesign({ installer: 'talos', setting }));
    const { status, stderr } = await generate(unpacked, { TIME_SERVER: '', IMAGE: '' });
    expect([status === 0, stderr.includes('TIME_SERVER')]).toEqual([passes, !passes]);
  });

  it('gets no disk that nobody has named', async () => {
    const { status, stderr } = await generate(unpack(distributionDesign({ installer: 'talos' })), {
      DISK: '',
    });
    expect(status).not.toBe(0);
    expect(stderr).toContain('DISK');
  });
});
