import { writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { templateById } from '../../design/model/templates/registry.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

async function importHosts(file: string, workers: number): Promise<void> {
  const rows = [
    'name,role,ip,zone',
    'prd-lb1,load balancer,10.40.0.5,ams',
    ...['ams', 'rtm', 'ein'].map((zone, at) => `prd-cp${at},master,10.40.0.1${at},${zone}`),
    ...Array.from({ length: workers }, (_, at) => `prd-w${at},worker,10.40.1.${at + 1},ams`),
  ];
  writeFileSync('hosts.csv', rows.join('\n'));
  await runCli(`new --hosts hosts.csv -o ${file}`);
}

async function editWith(file: string, changes: object): Promise<string> {
  writeFileSync('changes.json', JSON.stringify(changes));
  return (await runCli(`edit ${file} changes.json`)).out;
}

it.each([
  [0, 'Renamed prd-cp0 to stg-cp0'],
  [30, 'Renamed 34 hosts, such as prd-lb1 to stg-lb1\n  Changed the addresses of 34 hosts'],
])('reports renamed hosts with new addresses as the same (%i workers)', async (workers, line) => {
  await importHosts(`copy-${workers}.json`, workers);
  const out = await editWith(`copy-${workers}.json`, {
    do: ['replace from=prd to=stg', 'network from=10.40.0.0/16 to=10.50.0.0/16'],
  });
  expect(out).toContain(line);
  expect(out).not.toMatch(/(?:Added|Removed) host|IDs are unchanged/);
});

it('counts the removals that it does not list', async () => {
  await importHosts('many.json', 60);
  const remove = Array.from({ length: 60 }, (_, at) => `prd-w${at}`);
  expect(await editWith('many.json', { remove })).toContain('including 10 removals');
});

it('lists a renamed host once in a comparison', async () => {
  for (const file of ['a.json', 'b.json']) await importHosts(file, 0);
  await runCli('edit b.json --set prd-lb1.name=edge');
  expect((await runCli('diff a.json b.json')).out.match(/Renamed/g)).toHaveLength(1);
});

it('lists offers with commands and zones, and says what was answered', async () => {
  await importHosts('open.json', 0);
  const { out } = await runCli('edit open.json --list offers');
  expect(out).not.toContain('..');
  expect(out).toMatch(/^apply “next”: .*\n {2}quorate edit open.json --apply next$/m);
  expect((await runCli('check open.json')).out).toContain('Adds the host prd-lb2 in rtm.');
  expect((await runCli('edit open.json --apply etcd-placement:masters')).out).toContain(
    'Answered “Where does etcd run?”: On the masters',
  );
  const { err } = await runCli('edit open.json --set prd-lb1.address=10.40.0.6');
  expect(err).toContain('Did you mean prd-lb1.addresses?');
});

it('names confirmed placeholders, but not among the changes of a comparison', async () => {
  await runCli('new --template stacked-3-zones -o kept.json');
  expect((await runCli('edit kept.json --do keep-names')).out).toMatch(/Confirmed \d+ placeh/);
  await runCli('edit kept.json --remove worker-1');
  expect((await runCli('diff kept.json stacked-3-zones')).out).not.toContain('“Placeholders”');
});

it.each([
  ['', ''],
  ['Rented. '.repeat(12), '…ted. Rented. '],
])('prints a changed note once as it was and once as it is (%#)', async (start, shown) => {
  const design = templateById('stacked-3-zones')!.build();
  const notes = [{ id: 'note-1', on: 'zone-a', text: `${start}VIP 10.0.0.10` }];
  writeFileSync('noted.json', JSON.stringify({ ...design, notes }));
  expect(
    await editWith('noted.json', { do: ['network from=10.0.0.0/24 to=10.9.0.0/24'] }),
  ).toContain(
    `  Changed a note on zone-a from “${shown}VIP 10.0.0.10” to “${shown}VIP 10.9.0.10”\n`,
  );
});
