import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { marked } from 'marked';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { templates } from '../../src/design/model/templates/registry.ts';
import type { Topology } from '../../src/design/model/topology.ts';
import { writeDocument } from '../../src/design/persistence/write-document.ts';
import { simulatedHosts } from '../../src/testing/hosts/simulated-hosts.ts';
import { commandLine } from './command-line.ts';
import { requiredLanguageCases } from '../../src/testing/texts/may-lack-chinese.ts';
import { shiftedClockVariables } from '../support/clock.ts';

// A reader's walk through the manual: the blocks of its pages, in a shell, in one folder. The
// Chinese pages have the same blocks.

const root = path.resolve(import.meta.dirname, '../..');
const { folder, quorate, json } = commandLine();

function blocksOf(page: string, language: string): string[] {
  return marked
    .lexer(readFileSync(path.join(root, 'docs', `${page}.md`), 'utf8'))
    .flatMap((token) =>
      token.type === 'code' && token.lang === language ? `${token.text}\n` : [],
    );
}

const read = (file: string): string => readFileSync(path.join(folder, file), 'utf8');
const save = (file: string, blocks: readonly string[]): void =>
  writeFileSync(path.join(folder, file), blocks.join(''));

/** Runs blocks with the built program. Each command must succeed. Returns all their output. */
function typed(blocks: readonly string[]): string {
  const env = {
    ...process.env,
    ...shiftedClockVariables,
    PATH: `${folder}/bin${path.delimiter}${process.env['PATH']}`,
  };
  const script = `exec 2>&1\n${blocks.join('')}`;
  const { status, stdout } = spawnSync('sh', ['-exc', script], {
    cwd: folder,
    env,
    encoding: 'utf8',
  });
  expect({ status, stdout }).toEqual({ status: 0, stdout });
  return stdout;
}

/** The lines that a page shows as output, and that its commands have not printed. */
const notPrinted = (page: string, output: string): string[] =>
  blocksOf(page, 'text')
    .flatMap((block) => block.split(/ ?…|\n/))
    .filter((line) => !output.includes(line));

/** Runs the commands of a page, which must print what the page shows. */
function followed(page: string): string {
  const output = typed(blocksOf(page, 'sh'));
  expect(notPrinted(page, output)).toEqual([]);
  return output;
}

const walk = blocksOf('first-cluster', 'sh');
let said = '';
beforeAll(() => {
  mkdirSync(path.join(folder, 'bin'));
  symlinkSync(path.join(root, 'dist-cli/quorate.js'), path.join(folder, 'bin/quorate'));
  save('hosts.csv', blocksOf('first-cluster', 'csv'));
  said = typed(walk.filter((block) => block.startsWith('quorate ')));
});

it('the README shows what check prints after a master has moved', async () => {
  const edit = '--put "cp-3 in fra" --survive host';
  typed([`quorate edit prod.topology.yaml ${edit} -o readme.topology.yaml`]);
  const { status, out } = await quorate(['check', 'readme.topology.yaml']);
  expect(status).toBe(1);
  expect(blocksOf('../README', 'text')).toHaveLength(1);
  expect(notPrinted('../README', out.replaceAll('readme.topology', 'prod.topology'))).toEqual([]);
});

it('the README shows the picture and the files of the first cluster', () => {
  typed(['quorate render prod.topology.yaml --view canvas --theme both -o readme.svg']);
  expect(read('readme.svg')).toBe(
    readFileSync(new URL('../../docs/images/prod.svg', import.meta.url), 'utf8'),
  );
  const paths = blocksOf('../README', '').flatMap((block) => block.match(/^\S+/gm) ?? []);
  expect(typed([`cd prod && ls -d ${paths.join(' ')}`])).toContain('inventory.yaml');
});

it('“From a sketch to a running cluster” ends with config files that are no draft', () => {
  expect(notPrinted('first-cluster', said)).toEqual([]);
  expect(said).not.toContain('draft');
  expect(walk.join('')).toContain('--kubeconfig private/kubeconfig');
  expect(read('prod/README.md')).toContain('>private/kubeconfig');
});

it('“What ‘survives’ means” accepts a loss, and answers a question', async () => {
  followed('model');
  const colourOf = async (name: string) =>
    (await json(['check', `${name}.topology.yaml`]))['colour'];
  expect([await colourOf('two-sites'), await colourOf('virtual')]).toEqual([null, 'green']);
  expect(await quorate(['check', 'two-sites.topology.yaml'])).toMatchObject({ status: 0 });
});

it('“Draw and repair a cluster” repairs a pasted list', () => {
  save('shop.csv', blocksOf('designer', 'csv'));
  expect(followed('designer')).toMatch(
    /To fix this, move cp-2 to esx-3:\n.* --apply next\n {2}New verdict:/,
  );
});

it('“Install with kubeadm, and back up” installs five nodes, and adds a sixth', () => {
  const [configs = '', exported = '', install = '', grown = '', again = '', ...others] = blocksOf(
    'bundle',
    'sh',
  );
  expect(others).toEqual([]);
  const output = typed([configs, exported]);
  expect(output).not.toContain('draft');
  const bundle = path.join(folder, 'prod-installer');
  const design = () => JSON.parse(read('prod-installer/topology.json')) as Topology;
  const hosts = simulatedHosts(design(), bundle);
  onTestFinished(hosts.remove);
  const runOnHosts = (block: string): string => {
    const result = hosts.run(`set -e\n${block.replaceAll('prod-installer/', 'bundle/')}`);
    expect(result).toEqual({ ...result, status: 0 });
    return result.said;
  };
  const ready = ['cp-1', 'cp-2', 'cp-3', 'wk-1', 'wk-2'].map((name) => `${name} Ready\n`).join('');
  const installed = runOnHosts(install);
  expect(installed).toContain(ready);
  expect(installed).not.toContain('wk-3');
  expect(notPrinted('bundle', output + installed)).toEqual([]);

  typed([grown]);
  hosts.exportDesign(design(), bundle);
  expect(runOnHosts(again)).toContain(`${ready}wk-3 Ready\n`);
});

it('“Write the design as YAML” has a sound file, and commands that enter the same things', () => {
  save('bank.topology.yaml', blocksOf('designs', 'yaml'));
  expect(followed('designs')).toMatch(/^Check passed: 0 errors, 0 warnings, \d+ notes, 1 waived/m);
  const { endpoints, failureDomains, network, checks } = parse(
    read('f5.topology.yaml'),
  ) as Topology;
  const idOf = (name: string) => failureDomains.find((each) => each.name === name)?.id;
  expect(endpoints).toMatchObject([
    { kind: 'external-lb', devices: [{ name: 'f5-a' }, { name: 'f5-b' }] },
  ]);
  expect(failureDomains).toContainEqual(
    expect.objectContaining({ kind: 'hypervisor', parent: idOf('fra') }),
  );
  expect(network.firewalls).toMatchObject([{ failureDomain: idOf('ber') }]);
  expect(checks.waivers).toMatchObject([{ reason: 'Only test data' }]);
});

it('“Import or change an existing cluster” imports all, finds drift, and plans a change', () => {
  expect(followed('running-clusters')).not.toContain('Not confirmed');
  expect(read('change/PLAN.md')).toContain('Restart the control plane');
  expect(read('change/change.sh')).toContain('Restart the control plane');
});

it('“Command line” adds a worker, and writes reports', () => {
  // The first block installs the command.
  const output = typed(blocksOf('command-line', 'sh').slice(1));
  expect(notPrinted('command-line', output)).toEqual([]);
  expect(JSON.parse(read('report.json'))).toMatchObject({ colour: 'green' });
  expect(read('failures.csv')).toContain('cp-1');
});

it('“Put diagrams into your docs” shows the Mermaid text, and keeps a picture in a page', () => {
  mkdirSync(path.join(folder, 'docs'), { recursive: true });
  save('docs/architecture.md', blocksOf('diagrams', 'markdown'));
  followed('diagrams');
  for (const [language, page] of requiredLanguageCases(
    ['en', 'diagrams'],
    ['zh', 'diagrams.zh-CN'],
  )) {
    const drawn = typed([`quorate render prod.topology.yaml --language ${language}`]);
    expect(blocksOf(page, 'mermaid')).toEqual([drawn.slice(drawn.indexOf('---\ntitle:'))]);
  }
  const [, picture = ''] = /\]\((.+\.svg)\)/.exec(read('docs/architecture.md')) ?? [];
  expect(read(`docs/${picture}`)).toContain('cp-1');
});

it('“Write the design document” adds services, and fills a page', () => {
  mkdirSync(path.join(folder, 'docs'), { recursive: true });
  save('docs/platform.md', blocksOf('design-document', 'markdown'));
  followed('design-document');
  expect(read('docs/platform.md')).toMatch(/Keycloak.*harbor-1/s);
  expect(read('firewall.csv')).toContain('bastion-1');
});

it('the example pages are up to date', async () => {
  const examples = path.join(root, 'docs/examples');
  const template = templates.find(({ id }) => id === 'stacked-3-zones');
  const file = path.join(examples, 'stacked-3-zones.topology.json');
  const saved = JSON.parse(readFileSync(file, 'utf8')) as Topology;
  const design = template!.build();
  // The newest patch release changes too often to rewrite the example each time.
  design.cluster.kubernetesVersion = saved.cluster.kubernetesVersion;
  expect(saved).toEqual(JSON.parse(writeDocument(design)));
  const pages = requiredLanguageCases('md', 'zh-CN.md').flatMap((ending) =>
    ['README', 'architecture'].map((name) => path.join(examples, `${name}.${ending}`)),
  );
  expect(await quorate(['render', '--check', ...pages])).toEqual({ status: 0, out: '', err: '' });
});

it('“k3s, RKE2, Talos and k0s” ends with a zip for k3s', () => {
  expect(followed('installers')).toContain('install your cluster with k3s');
});

const choosingPages = requiredLanguageCases(['choosing.md', 'en'], ['choosing.zh-CN.md', 'zh']);

it.each(choosingPages)('%s states the verdicts of its designs', async (page, language) => {
  const text = readFileSync(path.join(root, 'docs', page), 'utf8');
  const rows = [...text.matchAll(/\((choices\/[^)]+)\) \| ([^|]+) \|/g)];
  expect(rows).toHaveLength(13);
  for (const [, file = '', stated] of rows) {
    const { out } = await quorate([
      'analyze',
      path.join(root, 'docs', file),
      '--format',
      'json',
      '--language',
      language,
    ]);
    const { verdict, condition } = JSON.parse(out) as { verdict: string; condition: unknown };
    expect([verdict.split(/[.。]/)[0], condition]).toEqual([stated, null]);
  }
});
