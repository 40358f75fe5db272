import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Topology } from '../../design/model/topology.ts';
import { writeDocument } from '../../design/persistence/write-document.ts';
import { tableFormats, tableViewIds } from '../../report/table-view-names.ts';
import { topology } from '../../testing/topology-builder.ts';
import { messageRenderer } from '../edit/voice.ts';
import { exportView } from '../mcp/export-view.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

/** Saves a design whose registry runs on the worker `at`. */
function save(at = 0): Topology {
  const design = topology()
    .zones(3)
    .loadBalancers(2)
    .stacked(3)
    .workers(2)
    .vip('10.0.0.100')
    .build();
  design.cluster.imageRegistry = design.hosts.find(
    ({ name }) => name === `worker-${at + 1}`,
  )!.addresses[0];
  const steps = [{ action: 'fail' as const, targets: [design.hosts[0]!.id] }];
  design.scenarios.push({ id: 's', name: 'Fibre cut', steps });
  writeFileSync('a.json', writeDocument(design));
  return design;
}

it.each(tableViewIds)('prints %s in every format, also for agents', async (view) => {
  const design = save();
  const quiet = { print: () => undefined, log: () => undefined };
  const environment = { ...quiet, readStandardInput: async () => new Uint8Array() };
  const context = { environment, voice: messageRenderer('en'), written: new Map() };
  for (const format of tableFormats) {
    const { out, err } = await runCli(
      `render a.json --view ${view} --format ${format} --no-addresses`,
    );
    expect(out || err).toContain('zone-a');
    expect(out).not.toMatch(/10\.0\.0\./);
    const asked = { to: undefined, view, format, options: { 'no-addresses': true } };
    expect((await exportView(design, asked, context))[0]).toBe(out.trimEnd());
  }
});

it.each(['machines', 'services', 'connections group=zone', 'failures'])(
  'finds the block view=%s out of date after the registry has moved',
  async (view) => {
    save();
    writeFileSync('page.md', `<!-- quorate: a.json view=${view} -->\n<!-- /quorate -->\n`);
    await runCli('render --update page.md');
    expect((await runCli('render --check page.md')).status).toBe(0);
    save(1);
    expect((await runCli('render --check page.md')).status).toBe(1);
  },
);

it.each(['scenario="Fibre cut"', '"scenario=Fibre cut"'])(
  'reads the marker option %s',
  async (option) => {
    save();
    const marker = `<!-- quorate: a.json view=canvas ${option} -->`;
    writeFileSync('page.md', `${marker}\n<!-- /quorate -->\n`);
    const { status, err } = await runCli('render --update page.md');
    expect(status === 0 || err).toBe(true);
    expect(readFileSync('page.md', 'utf8')).toContain(`${marker}\n\n![`);
  },
);

it('replaces the firewall table of 0.14, but not one with a column of the user', async () => {
  save();
  const head = 'Source,Source address,Target,Target address,Port,Protocol,Purpose';
  const statuses = [];
  for (const existing of [head, `${head},Ticket`]) {
    writeFileSync('a.csv', `${existing}\r\n`);
    statuses.push((await runCli('render a.json -o a.csv')).status);
  }
  expect(statuses).toEqual([0, 2]);
});
