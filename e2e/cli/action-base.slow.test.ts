import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import type { Topology } from '../../src/design/model/topology.ts';
import { writeDocument } from '../../src/design/persistence/write-document.ts';
import { templates } from '../../src/design/model/templates/registry.ts';
import { commandLine } from './command-line.ts';
import { commitAll, git, shallowCheckout } from './repository.ts';

const { folder, quorate, json } = commandLine();
const at = (file: string): string => path.join(folder, file);
const origin = at('origin');
const prod = 'origin/clusters/prod.topology.json';

function write(file: string, name: string, change?: (design: Topology) => void): void {
  const design = templates.find(({ id }) => id === 'stacked-3-zones')!.build();
  design.metadata.name = name;
  change?.(design);
  mkdirSync(path.dirname(at(file)), { recursive: true });
  writeFileSync(at(file), writeDocument(design));
}

function loseZone({ hosts }: Topology): void {
  for (const host of hosts) if (host.failureDomain === 'zone-c') host.failureDomain = 'zone-a';
}

const gate = ['--base', 'main', '--fail-on', 'none', '--fail-on-worse'];
const check = (...args: string[]) => quorate(['check', ...gate, ...args]);

/** What happened to each design, by the name of its file. */
async function states(...args: string[]): Promise<Record<string, string>> {
  const { designs } = (await json(['check', ...gate.slice(0, -1), ...args])) as {
    designs: { file: string; state: string; renamedFrom: string | null }[];
  };
  return Object.fromEntries(
    designs.map(({ file, state, renamedFrom }) => [
      path.basename(file).split('.')[0],
      renamedFrom === null ? state : `${state}, was ${path.basename(renamedFrom)}`,
    ]),
  );
}

beforeEach(() => {
  rmSync(origin, { recursive: true, force: true });
  write(prod, 'prod');
  write('origin/clusters/lab.topology.json', 'lab');
  git(origin, 'init', '--initial-branch', 'main');
  commitAll(origin);
  git(origin, 'checkout', '-b', 'topic');
});

describe('quorate check --base', () => {
  it('begins with the verdicts, then the changes, then new problems, and fails if a zone is lost', async () => {
    write(prod, 'prod', loseZone);
    const { status, out } = await check('origin', '--format', 'markdown');
    expect(status).toBe(1);
    expect(out).toMatch(/^# Compared with main \(\w{7}\)\n\n\| Design \| Before \| After/);
    expect(out.split('\n')[4]).toMatch(
      /prod.*Survives the loss of any one host or zone.*Fails if zone-a.*\*\*Worse/,
    );
    expect(out).toMatch(/## Changes\n.*master-3.*## New problems\n.*`etcd\/two-zones`/s);
    expect(out).toContain('- Zone failures tolerated: any 1 of 3 → 0 of ');
    expect(out.match(/^# Design review.*/gm)).toEqual([`# Design review: ${prod}`]);
    expect((await check('origin')).out).toMatch(/Worse\n +Before: Survives.*\n +After: Fails/);
    expect((await quorate(['check', prod, '--base', 'main', '--fail-on', 'none'])).status).toBe(0);
  });

  it('passes a design that is better, and does not call old problems new', async () => {
    write(prod, 'prod', loseZone);
    commitAll(origin);
    git(origin, 'branch', '--force', 'main');
    write(prod, 'renamed', loseZone);
    expect(await check(prod, '--format', 'markdown')).toMatchObject({
      status: 0,
      out: expect.stringContaining('No new problems.'),
    });
    write(prod, 'prod');
    expect(await states('origin')).toEqual({ prod: 'changed', lab: 'unchanged' });
    expect((await check(prod, '--format', 'markdown')).out).toMatch(
      /\| Better \|[^]*## What improved\n[^]*- zone-a is lost: API goes down → API stays up/,
    );
  });

  it('tells added and deleted designs, also if nothing is left', async () => {
    write('origin/clusters/edge.topology.json', 'edge', loseZone);
    rmSync(at(prod));
    expect(await states('origin')).toEqual({ edge: 'added', lab: 'unchanged', prod: 'deleted' });
    expect(await states('origin/clusters/lab.topology.json')).toMatchObject({ prod: 'deleted' });
    rmSync(at('origin/clusters'), { recursive: true });
    for (const given of ['origin', 'origin/clusters', 'origin/**/*.json']) {
      expect(await states(given)).toEqual({ lab: 'deleted', prod: 'deleted' });
    }
    expect((await check(prod)).status).toBe(0);
    expect((await check('origin/never.json')).status).toBe(2);
  });

  it('follows a renamed design, also out of the folder and into YAML', async () => {
    write(prod, 'main', loseZone);
    renameSync(at(prod), at('origin/新 name.json'));
    commitAll(origin);
    const worse = 'worse, was prod.topology.json';
    for (const given of ['origin/clusters', prod]) {
      expect(await states(given)).toMatchObject({ '新 name': worse });
    }
    write(prod, 'prod', loseZone);
    writeFileSync(
      at('origin/clusters/big.topology.yaml'),
      stringify(JSON.parse(readFileSync(at(prod), 'utf8'))),
    );
    for (const file of [prod, 'origin/新 name.json']) rmSync(at(file));
    expect(await states('origin')).toEqual({ big: worse, lab: 'unchanged' });
  });

  it('does not call a design unchanged or new if it cannot compare it', async () => {
    writeFileSync(at(prod), '{');
    commitAll(origin);
    git(origin, 'branch', '--force', 'main');
    expect((await check('origin')).status).toBe(2);
    expect(await check(prod, '--format', 'markdown')).toMatchObject({
      status: 2,
      out: expect.stringContaining('| Not compared |'),
    });
    write(prod, 'prod');
    write('outside.json', 'outside');
    expect((await check(prod)).status).toBe(2);
    expect(await states(prod, 'outside.json')).toEqual({
      prod: 'not-compared',
      outside: 'not-compared',
    });
  });

  it('does not take imported files for designs of the base', async () => {
    const table = 'name,role,address\nm1,master,10.0.0.1\n';
    for (const name of ['hosts', 'old']) writeFileSync(at(`origin/${name}.csv`), table);
    commitAll(origin);
    git(origin, 'branch', '--force', 'main');
    rmSync(at('origin/old.csv'));
    expect(await states('origin/hosts.csv')).toEqual({ hosts: 'not-compared' });
    expect((await check('origin/hosts.csv', '--format', 'markdown')).out).not.toContain(
      'No new problems',
    );
  });

  it.each(['merge', 'topic'])(
    'fetches what a shallow checkout of %s lacks, and ignores later commits of the base',
    async (ref) => {
      write(prod, 'prod', loseZone);
      for (let n = 0; n < 3; n += 1) commitAll(origin);
      git(origin, 'checkout', 'main');
      write('origin/clusters/lab.topology.json', 'lab 2');
      commitAll(origin);
      git(origin, 'checkout', '-b', 'merge');
      git(origin, 'merge', '--no-ff', '--no-edit', 'topic');
      git(origin, 'checkout', 'main');
      write('origin/clusters/lab.topology.json', 'lab 3');
      commitAll(origin);
      shallowCheckout(origin, ref, at('runner'));
      expect(await check('runner')).toMatchObject({
        status: 2,
        err: expect.stringContaining('add --fetch'),
      });
      expect(await states('runner', '--fetch')).toEqual({ prod: 'worse', lab: 'unchanged' });
      expect(git(at('runner'), 'status', '--porcelain')).toBe('');
    },
  );

  it('leaves a whole clone whole', async () => {
    commitAll(origin);
    git(folder, 'clone', origin, 'whole');
    expect(await states('whole', '--fetch')).toEqual({ prod: 'unchanged', lab: 'unchanged' });
    expect(git(at('whole'), 'rev-parse', '--is-shallow-repository')).toBe('false');
  });

  it.each([
    [['--base='], 'No base revision was specified'],
    [['--base', 'none'], 'none is not in this checkout'],
    [['--base', 'none', '--fetch'], 'none could not be fetched'],
  ])('says that %j gives no base, and checks as without it', async (args, reason) => {
    write(prod, 'prod', loseZone);
    const plain = await quorate(['check', 'origin', '--format', 'markdown']);
    const { status, out } = await quorate(['check', 'origin', '--format', 'markdown', ...args]);
    const [first, , ...rest] = out.split('\n');
    expect(first).toContain(`not compared with a base. ${reason}`);
    expect({ status, out: rest.join('\n') }).toEqual({ status: plain.status, out: plain.out });
    const gated = await quorate(['check', 'origin', '--fail-on=none', '--fail-on-worse', ...args]);
    expect(gated.status).toBe(args[0] === '--base=' ? 0 : 2);
  });

  it.each([
    [['--fail-on-worse'], 'only with --base'],
    [['--base=--all'], 'specify a branch'],
    [['--base', 'main:topic', '--fetch'], 'specify a branch'],
  ])('refuses %j', async (args, said) => {
    expect(await quorate(['check', 'origin', ...args])).toMatchObject({
      status: 2,
      err: expect.stringContaining(said),
    });
  });
});
