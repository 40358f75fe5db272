import * as fs from 'node:fs';
import { dirname } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { checksumOfText, parseChecksumList } from '../../bundle/zip/checksum-list.ts';
import { installers, type InstallerId } from '../../design/model/control-plane/installer.ts';
import { writeDocument } from '../../design/persistence/write-document.ts';
import { ordinaryDesign } from '../../testing/generators/ordinary-design.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

const filesIn = (folder: string): string[] =>
  fs
    .readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .toSorted();

function write(path: string, text: string): void {
  fs.mkdirSync(dirname(path), { recursive: true });
  fs.writeFileSync(path, text);
}

const listIn = (folder: string): string => `${folder}/quorate-checksums.txt`;

it('leaves exactly the files of a first export, whatever was exported before', async () => {
  const ids = Object.keys(installers) as InstallerId[];
  const anyExport = fc.record({
    design: ordinaryDesign,
    flag: fc.constantFrom('--config-files', '--install-scripts'),
  });
  const oneForEach = { minLength: ids.length, maxLength: ids.length };
  await fc.assert(
    fc.property(
      fc.shuffledSubarray(ids, oneForEach),
      fc.noBias(fc.array(anyExport, oneForEach)),
      async (order, exports) => {
        fs.rmSync('reused', { recursive: true, force: true });
        for (const [at, { design, flag }] of exports.entries()) {
          const cluster = { ...design.cluster, installer: order[at]! };
          write('a.json', writeDocument({ ...design, cluster }));
          const { status, err } = await runCli(`export a.json ${flag} -o reused`);
          expect(status !== 2 || err).toBe(true);
          fs.rmSync('fresh', { recursive: true, force: true });
          await runCli(`export a.json ${flag} -o fresh`);
          expect(filesIn('reused')).toEqual(filesIn('fresh'));
        }
        expect(fs.existsSync('.quorate')).toBe(false);
      },
    ),
    { numRuns: 1, endOnFailure: true },
  );
});

it('moves an edited file to .quorate, and leaves the user’s own files', async () => {
  await runCli('export stacked-3-zones -o own');
  const edited = 'own/hosts/lb-2/etc/haproxy/haproxy.cfg';
  fs.appendFileSync(edited, 'listen ingress\n');
  write('own/hosts/lb-2/notes.txt', 'mine');
  await runCli('edit stacked-3-zones --remove lb-2 -o less.json');
  const { err } = await runCli('export less.json -o own');
  const [, copy = ''] = /haproxy\.cfg is not part .* moved to (\S+)\.$/m.exec(err) ?? [];
  expect(fs.readFileSync(copy, 'utf8')).toContain('listen ingress');
  expect(err).toMatch(/Removed \d+ files .*keepalived\.conf/);
  expect(filesIn('own/hosts/lb-2')).toEqual(['notes.txt']);
  fs.rmSync('.quorate', { recursive: true });
});

it('trusts no path in the list', async () => {
  await runCli('export stacked-3-zones -o forged');
  const paths = [
    '../outside.txt',
    'hosts/../../outside.txt',
    'mine.txt',
    '.git/config',
    'private/token',
    'pki/out/ca.key',
    'hosts/old/etc/etcd/pki/server.key',
    'cloud/main.tf',
    ...(process.platform === 'win32' ? [] : ['hosts/link/file']),
  ];
  fs.mkdirSync('elsewhere');
  if (process.platform !== 'win32') fs.symlinkSync('../../elsewhere', 'forged/hosts/link');
  write('forged/cloud/terraform.tfstate', '{}');
  for (const path of paths) {
    write(`forged/${path}`, 'keep');
    fs.appendFileSync(listIn('forged'), `${checksumOfText('keep')}  ${path}\n`);
  }
  expect((await runCli('export stacked-3-zones -o forged')).status).toBe(0);
  expect(paths.filter((path) => !fs.existsSync(`forged/${path}`))).toEqual([]);
});

it('removes what a stopped export has written', async () => {
  await runCli('export stacked-3-zones -o stopped');
  const list = fs.readFileSync(listIn('stopped'), 'utf8');
  fs.writeFileSync(listIn('stopped'), list.replace(/^(?=[\da-f]{64})/gm, '# '));
  await runCli('export single-master -o stopped');
  expect(fs.existsSync('stopped/hosts/lb-1')).toBe(false);
});

it('removes the files of an earlier plan, unless that plan has begun', async () => {
  await runCli('edit stacked-3-zones --set cluster.auditLog=true --remove lb-1 -o audited.json');
  for (const folder of ['unused', 'begun'])
    await runCli(`plan stacked-3-zones audited.json -o ${folder}`);
  write('begun/private/progress', '1 1 passed\n');
  const before = filesIn('begun');
  await runCli('plan stacked-3-zones stacked-3-zones -o unused');
  const listed = parseChecksumList(fs.readFileSync(listIn('unused'), 'utf8')).keys();
  expect(filesIn('unused')).toEqual([...listed, 'quorate-checksums.txt'].toSorted());
  const { err } = await runCli('plan stacked-3-zones stacked-3-zones -o begun');
  expect(filesIn('begun')).toEqual(before);
  expect(err).toMatch(/Left over from an earlier .*change\.sh/);
});

it('does not replace a plan of another version once it has begun', async () => {
  const plan = 'plan stacked-3-zones unmonitored.json -o under-way';
  await runCli('edit stacked-3-zones --set cluster.auditLog=true -o unmonitored.json');
  await runCli(plan);
  write('under-way/private/progress', '1 1 passed\n');
  expect((await runCli(plan)).err).toContain('Wrote');
  const script = fs.readFileSync('under-way/change.sh', 'utf8');
  const earlier = script.replace(/Quorate \d+\.\d+\.\d+/, 'Quorate 0.13.0');
  write('under-way/change.sh', earlier);
  expect(await runCli(plan)).toMatchObject({
    status: 2,
    err: expect.stringContaining('Finish that plan with its change.sh'),
  });
  expect(fs.readFileSync('under-way/change.sh', 'utf8')).toBe(earlier);
});

it('keeps an export in whose folder a plan is written', async () => {
  await runCli('export stacked-3-zones -o both');
  const before = filesIn('both');
  await runCli('plan both/topology.json stacked-3-zones -o both');
  expect(filesIn('both')).toEqual(expect.arrayContaining(before));
});
