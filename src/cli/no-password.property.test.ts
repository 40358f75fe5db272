import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { buildDesignBundleInSteps } from '../bundle/design-bundle.ts';
import { publishableIndex } from '../design/graph/publishable-index.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { runToEnd } from '../design/model/utils/run-to-end.ts';
import { readEncodedTopology } from '../design/persistence/read-encoded-topology.ts';
import { designSummaryPage } from '../report/design-summary-page.ts';
import { judge } from '../verdict/judge/judge.ts';
import { withDesignNotes } from '../design/model/notes.ts';
import type { Topology } from '../design/model/topology.ts';
import { writeDocument } from '../design/persistence/write-document.ts';
import { sourceSettings } from '../design/site/package-source.ts';
import { arbitrarySoundDesign } from '../testing/generators/arbitrary-design.ts';
import { runCli, workInEmptyFolder } from './testing/run-here.ts';

workInEmptyFolder();

/** Begins and ends each password, so that a half-masked one is found too. */
const mark = 'hunter';
const password = fc
  .constantFrom('2', '@', ':', '$', '*', '%40')
  .map((inner) => `${mark}${inner}${mark}`);

/** The design with `word` in each kind of place that can hold a password. */
function withPasswords(design: Topology, word: string, scheme: string): Topology {
  const url = `https://me:${word}@mirror.example.com`;
  const cluster = {
    ...design.cluster,
    ...Object.fromEntries(sourceSettings.map((key) => [key, url])),
    httpProxy: `${scheme}me:${word}@proxy.example.com:3128`,
    registryMirrors: [url],
  };
  return { ...design, cluster };
}

/** The design with `word` in flags, notes, the backup target and other typed texts. */
function withTypedPasswords(design: Topology, word: string): Topology {
  const cluster = {
    ...design.cluster,
    apiServerOptions: [{ name: 'oidc-client-secret', value: word }],
    schedulerOptions: [{ name: 'tls-password', value: word }],
    kubeadm: {
      ClusterConfiguration: { apiServer: { extraEnvs: [{ name: 'KMS_TOKEN', value: word }] } },
    },
  };
  const etcdClusters = design.etcdClusters.map((each) => ({
    ...each,
    backupTarget: `sftp://me:${word}@nas/etcd`,
    options: [{ name: 'discovery-password', value: word }],
  }));
  const text = `iLO login admin, password: ${word}`;
  const waivers = ['security/audit-log-off', 'etcd/quota'].map((rule) => ({
    rule,
    severity: 'off' as const,
    reason: text,
  }));
  return withDesignNotes(
    {
      ...design,
      metadata: { ...design.metadata, description: `密码：${word}` },
      checks: { ...design.checks, waivers },
      cluster,
      etcdClusters,
    },
    [
      { id: 'note-1', text: `ftp://me:${word}@nas` },
      { id: 'note-2', text, on: design.hosts[0]?.id ?? '' },
    ],
  );
}

const droppedFlags = ['oidc-client-secret', 'tls-password', 'KMS_TOKEN', 'discovery-password'];

const inFormats = (line: string, formats: string): string[] =>
  formats.split(' ').map((format) => `${line} --format ${format}`);

const commandLines = [
  ...inFormats('diff plain.json secret.json', 'text json markdown'),
  ...inFormats('diff secret.json plain.json', 'text json'),
  ...inFormats('check secret.json --verbose', 'text json sarif markdown'),
  ...inFormats('edit secret.json --set cluster.httpProxy= --dry-run', 'text json'),
  'check secret.json --fix --dry-run',
  ...inFormats('analyze secret.json', 'text json'),
  ...inFormats('compare plain.json secret.json', 'text json markdown'),
  ...inFormats('plan plain.json secret.json', 'text json markdown'),
  'plan secret.json plain.json -o out/plan',
  'edit secret.json --list cluster',
  'edit secret.json --list checks',
  'share secret.json',
  'render secret.json',
  'render secret.json --view canvas',
  'render secret.json --view canvas --format drawio',
  'render secret.json --view connections',
  'export secret.json -o out/bundle --format json',
  'diff plain.json out/bundle',
];

/** The text, followed by the designs that are encoded in it. */
function withDecodedDesigns(text: string): string {
  const words = text.replaceAll(/\n%% quorate1\+/g, '').match(/quorate1:[\w-]+/g) ?? [];
  return [text, ...words.map((word) => JSON.stringify(readEncodedTopology(word, '')))].join('\n');
}

function filesBelow(folder: string): [string, string][] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .map((path) => [path, readFileSync(path, 'utf8')]);
}

/** For each command line and each written file that has a password, its first such line. */
async function leaksOf(plain: Topology, secret: Topology): Promise<string[]> {
  rmSync('out', { recursive: true, force: true });
  writeFileSync('plain.json', writeDocument(plain));
  writeFileSync('secret.json', writeDocument(secret));
  const outputs: [string, string][] = [];
  for (const line of commandLines) {
    const { out, err } = await runCli(line);
    expect(out, `${line}: ${err}`).toSatisfy(
      (text: string) => text !== '' || line.includes('--fix'),
    );
    outputs.push([line, out + err]);
  }
  outputs.push(['document', JSON.stringify(designSummaryPage(indexTopology(secret), 'en'))]);
  for (const download of ['configs', 'installer'] as const) {
    const { files } = runToEnd(buildDesignBundleInSteps(secret, 'en', { download }));
    outputs.push(...files.map(({ path, content }): [string, string] => [path, content]));
  }
  return [...outputs, ...filesBelow('out')].flatMap(([source, text]) => {
    const leak = withDecodedDesigns(text)
      .split('\n')
      .find((each) => each.includes(mark));
    return leak === undefined ? [] : `${source}: ${leak}`;
  });
}

const fewRuns = { numRuns: 2, endOnFailure: true };

it('puts the password of a proxy or mirror into no output', async () => {
  const scheme = fc.constantFrom('http://', '');
  await fc.assert(
    fc.property(arbitrarySoundDesign, password, scheme, async (design, word, start) => {
      expect(await leaksOf(design, withPasswords(design, word, start))).toEqual([]);
    }),
    { ...fewRuns, numRuns: 3 },
  );
});

it('puts the password of a note, flag or backup target into no output', async () => {
  await fc.assert(
    fc.property(arbitrarySoundDesign, password, async (design, word) => {
      expect(await leaksOf(design, withTypedPasswords(design, word))).toEqual([]);
    }),
    fewRuns,
  );
});

it('gives a design without its secrets the same verdict', async () => {
  await fc.assert(
    fc.property(arbitrarySoundDesign, password, fc.nat(2), (design, word, choice) => {
      const typed = withTypedPasswords(design, word);
      const withoutFlags = {
        ...typed,
        cluster: design.cluster,
        etcdClusters: typed.etcdClusters.map((each) => ({ ...each, options: [] })),
      };
      const index = indexTopology([typed, withoutFlags][choice] ?? withPasswords(design, word, ''));
      expect(publishableIndex(index)).not.toBe(index);
      expect(judge(publishableIndex(index))).toEqual(judge(index));
    }),
    { numRuns: 30 },
  );
});

it('names each flag that an export or a plan drops, and writes no mask into a config', async () => {
  await fc.assert(
    fc.property(arbitrarySoundDesign, password, async (design, word) => {
      rmSync('out', { recursive: true, force: true });
      const secret = withTypedPasswords(design, word);
      const waivers = [
        { rule: 'security/secret-in-bundle', severity: 'off', reason: 'Manual install' } as const,
      ];
      writeFileSync(
        'secret.json',
        writeDocument({ ...secret, checks: { ...secret.checks, waivers } }),
      );
      for (const line of ['export secret.json -o out', 'plan secret.json secret.json']) {
        const { out, err } = await runCli(line);
        expect(droppedFlags.filter((name) => !(out + err).includes(name))).toEqual([]);
      }
      const configs = filesBelow('out').filter(([path]) => /\.(?:ya?ml|env)$/.test(path));
      expect(configs).not.toEqual([]);
      expect(
        configs.filter(([, text]) => droppedFlags.some((name) => text.includes(name))),
      ).toEqual([]);
      // The export is neither stale nor edited, and its design gives the same files again.
      expect(await runCli('diff secret.json out')).toMatchObject({
        status: 0,
        out: expect.not.stringContaining('out of date'),
      });
      const before = filesBelow('out');
      await runCli('export out/topology.json -o out');
      expect(filesBelow('out')).toEqual(before);
      await runCli('edit secret.json --set cluster.clusterName=other');
      await runCli('export secret.json -o out');
      expect(readFileSync('out/topology.json', 'utf8')).toContain('"other"');
      expect(readFileSync('secret.json', 'utf8')).toContain(word);
    }),
    fewRuns,
  );
});
