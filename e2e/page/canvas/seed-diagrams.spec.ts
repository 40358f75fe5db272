import { expect, test } from '../../support/fixtures.ts';
import type { DesignerPage } from '../../support/pages/designer-page.ts';

// The four diagrams of the page that Quorate was made for, drawn on an empty canvas.

async function add(
  { canvas }: DesignerPage,
  kind: 'load-balancer' | 'control-plane' | 'etcd',
  count: number,
): Promise<void> {
  for (let n = 1; n <= count; n += 1) {
    await canvas.paletteEntry(kind).press('Enter');
    await expect(canvas.shapes(kind)).toHaveCount(n);
  }
}

async function copiedLines({ mermaid }: DesignerPage): Promise<string[]> {
  return (await mermaid.copy())
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => !/^(?:acc|class|%%)/.test(line));
}

/** The names in the order in which the picture shows them, from the left. */
function inPicture(svg: string, names: readonly string[]): string[] {
  const place = (name: string): number =>
    Number(
      /translate\(([\d.-]+)/.exec(
        svg.split('<g ').find((group) => group.includes(`>${name}<`)) ?? '',
      )?.[1],
    );
  expect(names.map(place)).not.toContain(Number.NaN);
  return names.toSorted((one, other) => place(one) - place(other));
}

test('a keepalived pair, and then its masters', async ({ designer }) => {
  const { mermaid } = designer;
  await add(designer, 'load-balancer', 2);
  await designer.press('toggle-simulation');
  await expect(designer.toast('needs masters and etcd')).toBeVisible();
  await designer.openPanel('mermaid');
  await mermaid.drawn('load-balancing');
  expect(await copiedLines(designer)).toEqual(
    expect.arrayContaining([
      'lb-1-keepalived("keepalived: active"):::balancer',
      'lb-2-keepalived("keepalived: standby"):::balancer',
      'quorate-box-lb-1 <--->|VRRP| quorate-box-lb-2',
    ]),
  );

  await add(designer, 'control-plane', 3);
  await mermaid.show('traffic');
  await expect(mermaid.tab('failure-domains')).toBeHidden();
  expect(await copiedLines(designer)).toEqual(
    expect.arrayContaining([
      'api-vip -->|active| lb-1',
      'api-vip -.->|standby| lb-2',
      'lb-1 --> master-1 & master-2 & master-3',
      'lb-2 -.-> master-1 & master-2 & master-3',
    ]),
  );
});

test('stacked etcd, with master-1 first', async ({ designer }) => {
  const { canvas, mermaid } = designer;
  const masters = ['master-1', 'master-2', 'master-3'];
  await add(designer, 'load-balancer', 2);
  await add(designer, 'control-plane', 3);
  await designer.page.keyboard.press('Shift+W');
  await expect(designer.toast('needs etcd')).toBeVisible();
  await designer.page.getByRole('button', { name: 'On the masters' }).click();
  await expect(canvas.shapes('etcd')).toHaveCount(3);
  await designer.openPanel('mermaid');
  await mermaid.drawn('cluster');
  expect(await copiedLines(designer)).toContain(
    'master-1(master-1):::master --- master-1-etcd[(etcd)]:::dbclass',
  );
  expect(inPicture(await mermaid.svg(), masters)).toEqual(masters);
  await mermaid.option('components').click();
  await expect.poll(() => mermaid.svg()).toContain('scheduler');
  expect(inPicture(await mermaid.svg(), masters)).toEqual(masters);
});

test('external etcd', async ({ designer }) => {
  const { mermaid, page } = designer;
  await add(designer, 'load-balancer', 2);
  await add(designer, 'control-plane', 3);
  await page.getByRole('button', { name: 'On its own hosts' }).click();
  await designer.openPanel('mermaid');
  await mermaid.drawn('cluster');
  expect(await copiedLines(designer)).toEqual(
    expect.arrayContaining([
      'subgraph etcd-cluster["etcd (external): needs 2 of 3"]',
      ...[1, 2, 3].map((n) => `etcd-${n}[(etcd-${n})]:::dbclass`),
      'api-vip -->|held by one of these| layer-balancers',
      'layer-balancers -->|to any master| layer-masters',
      'layer-masters -->|each API server uses all etcd members| etcd-cluster',
    ]),
  );
});
