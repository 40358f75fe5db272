import { expect, test } from '../../support/fixtures.ts';
import { namedBy } from '../../support/labels.ts';

/** Twenty hosts in three zones, as rows of name, role and zone. */
const rows = Object.entries({
  ham: { lb: 2, master: 2, etcd: 2, worker: 2 },
  bre: { lb: 1, master: 2, etcd: 2, worker: 2 },
  kie: { lb: 1, master: 1, etcd: 1, worker: 2 },
}).flatMap(([zone, roles]) =>
  Object.entries(roles).flatMap(([role, count]) =>
    Array.from({ length: count }, (_, at) => ({
      name: `${zone}-k8s-${role === 'master' ? 'cp' : role === 'worker' ? 'wk' : role}0${at + 1}`,
      role,
      zone,
    })),
  ),
);

/** The cards whose name is missing, cut off, under 7.8 pixels or right of `edge`. Runs in the page. */
function unreadable(cards: HTMLElement[], edge: number): string[] {
  return cards.flatMap((card) => {
    const name = card.querySelector<HTMLElement>('span[title]')!;
    const { right, width } = card.getBoundingClientRect();
    const size = (Number.parseFloat(getComputedStyle(name).fontSize) * width) / card.offsetWidth;
    const isWhole = name.checkVisibility() && name.scrollHeight <= name.clientHeight + 2;
    return isWhole && size > 7.8 && right <= edge ? [] : [name.title];
  });
}

// A larger window only has more room.
test.use({ viewport: { width: 1280, height: 720 } });

test('twenty hosts show their names beside each panel', async ({ designer }) => {
  const { page, canvas } = designer;
  const lines = rows.map(({ name, role, zone }, at) => `${name},${role},10.4.1.${at + 10},${zone}`);
  const content = ['name,role,address,zone', ...lines].join('\n');
  await designer.dropFiles({ name: 'hosts.csv', content });
  await page.getByRole('button', namedBy('hosts:paste.apply', { count: rows.length })).click();
  await designer.judged();
  for (const panel of ['hosts', 'mermaid', 'analysis', 'settings', 'problems'] as const) {
    await designer.openPanel(panel);
    await expect(canvas.shapes('control-plane')).toHaveCount(5);
    await expect
      .poll(
        async () => {
          const { x } = (await designer.panel(panel).boundingBox())!;
          return canvas.shapes('host').evaluateAll(unreadable, x);
        },
        { message: panel },
      )
      .toEqual([]);
  }
});
