import { indexTopology } from '../../../src/design/graph/topology-index.ts';
import { encodeTopology } from '../../../src/design/persistence/encoded-topology.ts';
import { loadDesignComment, loadViews } from '../../support/mermaid-views.ts';
import { viewOptions } from '../../../src/picture/mermaid/view-options.ts';
import { expect, test } from '../../support/fixtures.ts';

test('an exported text that was edited elsewhere shows its changes', async ({
  unopened: designer,
}) => {
  const { canvas, changes } = designer;
  await designer.startFrom('stacked-3-zones');
  const design = await designer.topology();
  const index = indexTopology(design);
  const { drawView, viewOf } = await loadViews();
  const { appendDesignComment, carriedDrawingOf } = await loadDesignComment();
  const options = viewOptions(index, viewOf('traffic'), {});
  const drawn = carriedDrawingOf(index, 'traffic', options);
  const { text } = appendDesignComment(
    drawView(index, 'traffic', options),
    encodeTopology(design),
    drawn,
  );
  const edited = text.replace('("master-3<br/>', '("elsewhere<br/>');
  const open = (content: string) =>
    designer.openFiles({ name: 'page.md', content: `# A\n\n\`\`\`mermaid\n${content}\`\`\`\n` });
  await open(edited);
  await expect(changes.rows).toHaveText([/master-3.*elsewhere/]);
  await changes.decideAll('acceptAll.one');
  await expect(canvas.shape('control-plane', 'elsewhere')).toBeVisible();

  // A browser that does not have the design compares with the one in the text.
  await designer.rename('another');
  await designer.saved();
  await open(edited);
  await expect(designer.designName).toHaveText('Three masters in three zones');
  await changes.decide('undo', 'elsewhere');
  await expect(canvas.shape('control-plane', 'master-3')).toBeVisible();
});
