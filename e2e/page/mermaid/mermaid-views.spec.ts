import type { PanelView } from '../../../src/picture/mermaid/short-view.ts';
import { tabNames } from '../../support/pages/mermaid.ts';
import { expect, test } from '../../support/fixtures.ts';

/** Context has a tab only in a design with services. */
const panelViews = (Object.keys(tabNames) as PanelView[]).filter((view) => view !== 'context');

test.beforeEach(async ({ unopened: designer }) => {
  await designer.startFrom('stacked-3-zones');
  await designer.openPanel('mermaid');
  await designer.mermaid.show('cluster');
});

test('the arrow keys reach every view, which has a picture and a text that follow edits', async ({
  unopened: designer,
}) => {
  test.slow();
  const { mermaid, canvas } = designer;
  const pictures = new Set<string>();
  for (const view of panelViews) {
    await expect(mermaid.tab(view)).toBeInViewport({ ratio: 1 });
    await expect(mermaid.tab(view)).toBeFocused();
    await mermaid.drawn(view);
    const svg = await mermaid.svg();
    expect(svg, view).toContain('<text');
    pictures.add(svg);
    await expect(mermaid.text).toContainText('flowchart');
    await designer.page.keyboard.press('ArrowRight');
  }
  expect(pictures.size).toBe(panelViews.length);

  await mermaid.chooseView('cluster');
  await canvas.rename(canvas.shape('load-balancer', 'lb-1'), 'edge-proxy');
  await designer.openPanel('mermaid');
  await expect(mermaid.text).toContainText('edge-proxy');
  await expect.poll(() => mermaid.svg()).toContain('edge-proxy');
});
