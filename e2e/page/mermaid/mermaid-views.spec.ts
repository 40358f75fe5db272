import { views } from '../../../src/picture/mermaid/registry.ts';
import { expect, test } from '../../support/fixtures.ts';

test.beforeEach(async ({ unopened: designer }) => {
  await designer.startFrom('stacked-3-zones');
  await designer.openPanel('mermaid');
  await designer.mermaid.show('cluster');
});

test('every view has a picture and a text that follow edits', async ({ unopened: designer }) => {
  test.slow();
  const { mermaid, canvas } = designer;
  const pictures = new Set<string>();
  for (const { id: view } of views.filter(({ id }) => id !== 'traffic' && id !== 'etcd')) {
    await mermaid.chooseView(view);
    await mermaid.drawn(view);
    const svg = await mermaid.svg();
    expect(svg, view).toContain('<text');
    pictures.add(svg);
    await expect(mermaid.text).toContainText('flowchart');
  }
  expect(pictures.size).toBe(3);
  await expect(mermaid.tab('traffic').or(mermaid.tab('etcd'))).toBeHidden();

  await mermaid.chooseView('cluster');
  await canvas.rename(canvas.shape('load-balancer', 'lb-1'), 'edge-proxy');
  await designer.openPanel('mermaid');
  await expect(mermaid.text).toContainText('edge-proxy');
  await expect.poll(() => mermaid.svg()).toContain('edge-proxy');
});
