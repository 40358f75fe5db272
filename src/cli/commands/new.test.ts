import { expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

it.each(['stacked', 'external-etcd', 'load-balanced-masters', 'vrrp-pair'])(
  'takes the template %s by its former id, too',
  async (id) => {
    for (const line of ['new --template ID', 'share ID', 'edit d.json --start ID --dry-run']) {
      const { out } = await runCli(line.replace('ID', id));
      expect(await runCli(line.replace('ID', `seed-${id}`))).toMatchObject({ status: 0, out });
    }
    expect((await runCli('new --list')).out).toContain(`\n${id}\t`);
  },
);
