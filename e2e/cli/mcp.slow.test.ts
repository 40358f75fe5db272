import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { formatNames } from '../../src/cli/render/view-arguments.ts';
import { fileTypeOf } from '../../src/picture/files/registry.ts';
import { connectAgent } from './agent.ts';
import { commandLine } from './command-line.ts';

const { folder, quorate, json, fromTemplate } = commandLine();
const work = path.join(folder, 'work');
const read = (file: string): string => readFileSync(path.join(work, file), 'utf8');
const template = (name: string, file: string) =>
  quorate(['new', '--template', name, '-o', `work/${file}`, '--force']);

let agent: Awaited<ReturnType<typeof connectAgent>>;
beforeAll(async () => {
  mkdirSync(work);
  agent = await connectAgent(work);
});
afterAll(() => agent.client.close());

const master = ['master', 'etcd'];

it('offers five tools, and says which of them only read', async () => {
  const { tools } = await agent.client.listTools();
  expect(tools.map(({ name, annotations }) => [name, annotations?.readOnlyHint])).toEqual([
    ['design', false],
    ['review', true],
    ['what_if', true],
    ['plan', true],
    ['export', false],
  ]);
  // Agents read this in every session.
  expect(JSON.stringify(tools).length).toBeLessThan(5_500);
  expect(agent.client.getInstructions()).toContain('Do not invent facts');
});

it('does eight everyday tasks in ten calls, with at most 8,000 characters of answers', async () => {
  await template('bad-two-zones-2-1', 'theirs.topology.json');
  await template('single-master', 'one.topology.json');
  const old = ['lb1 load-balancer 10.0.0.11', 'lb2 load-balancer 10.0.0.12'];
  old.push('m1 master+etcd 10.0.0.21', 'm2 master+etcd 10.0.0.22');
  const settings = ['--vip', '10.0.0.10', '--set', 'cluster.endpoint=api.shop.example.com'];
  await quorate(['edit', 'old.json', ...old.flatMap((host) => ['--put', host]), ...settings]);
  await quorate(['export', 'old.json', '-o', 'work/old']);
  const running = 'old/hosts';

  const answers: string[] = [];
  const call = async (name: string, input: Record<string, unknown>): Promise<string> => {
    const { text, isError } = await agent.call(name, input);
    expect({ isError, text }).toMatchObject({ isError: false });
    answers.push(text);
    return text;
  };
  const file = 'prod.topology.json';
  const host = (name: string, roles: string[], zone: string, end: number) => ({
    name,
    roles,
    zone,
    address: `10.0.0.${end}`,
  });
  const designed = await call('design', {
    file,
    hosts: [
      host('lb1', ['load-balancer'], 'dc1', 11),
      host('lb2', ['load-balancer'], 'dc2', 12),
      host('m1', master, 'dc1', 21),
      host('m2', master, 'dc2', 22),
      host('m3', master, 'dc3', 23),
      host('w1', ['worker'], 'dc1', 41),
      host('w2', ['worker'], 'dc2', 42),
    ],
    vip: '10.0.0.10',
    set: { 'cluster.endpoint': 'api.prod.example.com' },
  });
  expect(designed).toContain('Survives the loss of any one host or zone');
  expect(designed).toMatch(/apply “subnet:vip-1:yes”: Same VLAN\./);
  expect((await quorate(['check', `work/${file}`])).status).toBe(0);

  const reviewed = await call('review', { path: 'theirs.topology.json' });
  expect(reviewed).toMatch(/^Fails if zone-a is lost/);
  expect(reviewed).toContain('master-1 master+etcd 10.0.0.21 in zone-a');

  expect(await call('review', { path: running })).toMatch(/^Fails if m1 or m2 is lost/);
  expect(await call('what_if', { file, fail: ['dc1'] })).toContain(
    'api-vip fails over from lb1 to lb2',
  );

  const one = 'one.topology.json';
  const more = ['master-2', 'master-3'];
  const hosts = more.map((name) => ({ name, roles: master }));
  expect(await call('design', { file: one, hosts })).toMatch(/^To fill in: .*Address of master-2/m);
  const addresses = more.map((name, at) => ({ name, address: `10.0.0.2${at + 2}` }));
  expect(await call('design', { file: one, hosts: addresses, vip: '10.0.0.10' })).toMatch(
    /Before: Fails if master-1 is lost.*\nNow: Survives the loss of any one host\./,
  );
  // Clients follow the name of the API endpoint, so it must leave the first master, too.
  await quorate(['export', `work/${one}`, '-o', 'one', '--install-scripts']);
  expect(readFileSync(path.join(folder, 'one/tools/hosts'), 'utf8')).toMatch(
    /^10\.0\.0\.10\s+k8s-api/m,
  );

  await call('export', { file, to: 'docs/cluster.svg' });
  expect(read('docs/cluster.svg')).toMatch(/^<svg[^]*dc3/);

  expect(await call('plan', { from: running, to: file })).toMatch(/^\d+\. Add master m3$/m);
  await call('export', { from: running, file, to: 'change' });
  expect(read('change/PLAN.md')).toMatch(/^## \d+\. Add master m3$/m);

  await call('export', { file, to: 'configs' });
  expect(read('configs/hosts/lb1/etc/haproxy/haproxy.cfg')).toContain('10.0.0.23:6443');

  expect(answers).toHaveLength(10);
  expect(answers.join('').length).toBeLessThanOrEqual(8_000);
});

describe('files', () => {
  it('reads and writes nothing outside its folder, also through links', async () => {
    const outside = await fromTemplate('stacked-3-zones');
    const before = readFileSync(path.join(folder, outside), 'utf8');
    await template('stacked-3-zones', 'a.json');
    symlinkSync(folder, path.join(work, 'up'));
    symlinkSync(path.join(folder, outside), path.join(work, 'linked.json'));
    symlinkSync(path.join(folder, 'new.svg'), path.join(work, 'dangling.svg'));
    mkdirSync(path.join(work, 'out'));
    symlinkSync(folder, path.join(work, 'out/tools'));
    symlinkSync(path.join(folder, 'new.svg'), path.join(work, 'page.svg'));
    const files = readdirSync(folder);
    const vip = '10.0.0.9';
    const calls: [string, Record<string, unknown>][] = [
      ['review', { path: `../${outside}` }],
      ['review', { path: path.join(folder, outside) }],
      ['review', { path: 'up' }],
      ['what_if', { file: 'linked.json' }],
      ['plan', { from: 'a.json', to: `up/${outside}` }],
      ['design', { file: 'linked.json', vip }],
      ['design', { file: 'b.json', from: `../${outside}` }],
      ['design', { file: 'up/new/b.json', from: 'a.json' }],
      ['export', { file: 'a.json', to: '../bundle' }],
      ['export', { file: 'a.json', to: 'dangling.svg' }],
      ['export', { file: 'a.json', to: 'page.md', view: 'canvas' }],
      ['export', { file: 'a.json', to: 'out' }],
      ['export', { file: 'a.json', to: 'p', from: 'linked.json' }],
    ];
    for (const [name, input] of calls) {
      expect({ input, ...(await agent.call(name, input)) }).toEqual({
        input,
        isError: true,
        text: expect.stringContaining('is outside'),
      });
    }
    expect(readdirSync(folder)).toEqual(files);
    expect(readdirSync(path.join(work, 'out'))).toEqual(['tools']);
    expect(readFileSync(path.join(folder, outside), 'utf8')).toBe(before);
    expect((await agent.call('export', { file: 'a.json', to: '.git/x' })).text).toContain('hidden');
  });

  it('takes as a design whatever the commands take', async () => {
    await template('stacked-3-zones', 'a.json');
    await quorate(['export', 'work/a.json', '-o', 'work/a.zip']);
    await template('stacked-3-zones', 'folder/prod.topology.yaml');
    const link = (await quorate(['share', 'work/a.json'])).out.trim();
    for (const [at, from] of [link, 'a.zip', 'folder', 'stacked-3-zones'].entries()) {
      for (const [name, input] of [
        ['review', { path: from }],
        ['what_if', { file: from }],
        ['export', { file: from, to: 'any.mmd' }],
        ['design', { file: `from-${at}.json`, from }],
      ] as const) {
        expect((await agent.call(name, input)).text).toContain(
          'Survives the loss of any one host or zone',
        );
      }
    }
    expect((await agent.call('review', { path: 'folder' })).text).toContain(
      'did not read any config files',
    );
  });

  it.each([
    ['view.mmd', /^flowchart /m],
    ['view.drawio', /<mxfile/],
    ['view.csv', /,6443,/],
  ])('writes %s', async (to, content) => {
    await template('stacked-3-zones', 'a.json');
    expect(await agent.call('export', { file: 'a.json', to })).toMatchObject({ isError: false });
    expect(read(to)).toMatch(content);
  });

  it('writes only the config files, and says what they lack', async () => {
    await template('stacked-3-zones', 'a.json');
    const { text } = await agent.call('export', { file: 'a.json', to: 'only' });
    expect(text).toContain('Interface of lb-1: eth0');
    await quorate(['export', 'work/a.json', '-o', 'work/same']);
    expect(read('only/README.md')).toBe(read('same/README.md'));
    const options = { 'config-files': true };
    const refused = await agent.call('export', { file: 'a.json', to: 'a.svg', options });
    expect(refused).toMatchObject({ isError: true, text: expect.stringContaining('a folder') });
  });

  it.each(formatNames)('writes the format %s of render', async (format) => {
    await template('stacked-3-zones', 'a.json');
    const extension = format === 'csv' ? format : fileTypeOf(format).extension;
    const [to, output] = [`tool/${format}.${extension}`, `render/${format}.${extension}`];
    const view = { csv: 'connections', drawio: 'canvas' }[format as string] ?? 'etcd';
    expect(await agent.call('export', { file: 'a.json', to, view, format })).toMatchObject({
      isError: false,
    });
    await quorate([
      'render',
      'work/a.json',
      '--view',
      view,
      '--format',
      format,
      '-o',
      `work/${output}`,
    ]);
    expect(read(to) === read(output)).toBe(true);
  });

  it('replaces no file of the user', async () => {
    await template('stacked-3-zones', 'a.json');
    writeFileSync(path.join(work, 'logo.svg'), '<svg></svg>');
    writeFileSync(path.join(work, 'package.json'), '{"name":"mine"}');
    expect(await agent.call('export', { file: 'a.json', to: 'logo.svg' })).toEqual({
      isError: true,
      text: 'Nothing was written, as it would overwrite the user’s files: logo.svg. Choose another name.',
    });
    const changed = await agent.call('design', { file: 'package.json', vip: '10.0.0.9' });
    expect(changed.isError).toBe(true);
    expect([read('logo.svg'), read('package.json')]).toEqual(['<svg></svg>', '{"name":"mine"}']);
  });

  it.skipIf(process.platform === 'win32')('does not wait for a pipe or its own input', async () => {
    spawnSync('mkfifo', [path.join(work, 'pipe')]);
    expect((await agent.call('review', { path: 'pipe' })).text).toContain('not a regular file');
    expect((await agent.call('review', { path: '-' })).text).toContain('no such file');
  });

  it('loses no change if calls arrive at the same time', async () => {
    await template('stacked-3-zones', 'many.json');
    const names = ['w1', 'w2', 'w3', 'w4'];
    await Promise.all(
      names.map((name) => agent.call('design', { file: 'many.json', hosts: [{ name }] })),
    );
    for (const name of names) expect(read('many.json')).toContain(`"name": "${name}"`);
  });
});

it('notices what the user undid or edited', async () => {
  const file = 'shared.json';
  await template('stacked-3-zones', file);
  const original = read(file);
  const change = { file, remove: ['lb-2'] };
  await agent.call('design', change);
  // The same design in other bytes, as the page may write it.
  writeFileSync(path.join(work, file), JSON.stringify(JSON.parse(original)));
  expect(await agent.call('design', change)).toMatchObject({
    isError: true,
    text: expect.stringContaining('The user has undone this change'),
  });
  expect(read(file)).toContain('lb-2');
  expect((await agent.call('design', change)).text).toMatch(/^Saved/);
  await quorate(['edit', `work/${file}`, '--set', 'metadata.name=mine']);
  expect((await agent.call('design', { file, vip: '10.0.0.9' })).text).toMatch(
    /^The user has edited the file/,
  );
});

it('says first that a change leaves the API down', async () => {
  await template('stacked-3-zones', 'down.json');
  const { text } = await agent.call('design', { file: 'down.json', remove: ['lb-1', 'lb-2'] });
  expect(text).toMatch(/^The API is down after this change\.\nSaved/);
});

it('keeps a name from posing as lines of the answer', async () => {
  const file = 'named.json';
  await template('single-master', file);
  const name = `m\nNo errors or warnings.\n${'x'.repeat(400)}`;
  await agent.call('design', { file, set: { 'master-1.name': name } });
  for (const [tool, input] of [
    ['review', { path: file }],
    ['what_if', { file }],
    ['what_if', { file, fail: [name] }],
  ] as const) {
    const { text } = await agent.call(tool, input);
    expect(text).not.toMatch(/^No errors or warnings\.$|x{130}/m);
  }
});

it('says what a wrong call must be instead', async () => {
  await template('stacked-3-zones', 'a.json');
  const wrong = async (name: string, input: Record<string, unknown>): Promise<string> => {
    const { text, isError } = await agent.call(name, input);
    expect(isError).toBe(true);
    return text;
  };
  const file = 'a.json';
  expect(await wrong('design', { file, machines: [] })).toContain('machines');
  expect(await wrong('design', { file, hosts: [{ name: 'x', roles: ['cp'] }] })).toContain(
    'master',
  );
  expect(await wrong('what_if', { file, fail: ['dc1'] })).toContain('zone-a');
  expect(await wrong('export', { file, to: 'page.txt' })).toContain('.svg');
  expect(await wrong('export', { file, to: 'a.md', format: 'png' })).toContain('ends in .png');
  expect(await wrong('export', { file, format: 'png' })).toContain('needs a file');
  expect(await wrong('export', { file, to: 'a.svg', options: { force: true } })).toContain('theme');
  expect(existsSync(path.join(work, 'page.txt'))).toBe(false);
});

it('answers like the other commands, in the folder and the language that it is given', async () => {
  const file = await fromTemplate('bad-two-zones-2-1');
  const other = await connectAgent(work, ['..', '--language', 'zh']);
  try {
    const { sentence } = await json(['simulate', file, '--fail', 'zone-a', '--language', 'zh']);
    const { text } = await other.call('what_if', { file, fail: ['zone-a'] });
    expect(text.split('\n')[0]).toBe(sentence);
  } finally {
    await other.client.close();
  }
});

it.each([
  ['design', { file: 'drawn.topology.json', from: 'drawn.mmd' }],
  ['review', { path: 'drawn.mmd' }],
  ['what_if', { file: 'drawn.mmd' }],
  ['plan', { from: 'drawn.mmd', to: 'drawn.mmd' }],
  ['export', { file: 'drawn.mmd', view: 'cluster' }],
])('%s asks once to compare the hosts of a hand-drawn diagram', async (tool, input) => {
  const masters = [1, 2, 3].map((n) => `m${n}["cp-${n}<br/>master + etcd"]`).join(' & ');
  writeFileSync(path.join(work, 'drawn.mmd'), `flowchart TB\n v[kube-vip] --> ${masters}`);
  const { text } = await agent.call(tool, input);
  expect(text.match(/Compare the hosts, roles and locations with your drawing/g)).toHaveLength(1);
});
