import { describe, expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { templateById, templates } from '../design/model/templates/registry.ts';
import { drawView, views } from '../picture/mermaid/registry.ts';
import { hostFilesOf, importedDesign } from '../testing/imports/host-files.ts';
import { openText } from '../testing/imports/opened-text.ts';

const designs = templates
  .map((each) => [each.id, each.build()] as const)
  .filter(([, design]) => indexTopology(design).controlPlanes.length > 0);
const drawings = [
  ...views.flatMap(({ id, details }) => details.map((detail) => [id, { detail }] as const)),
  ['failure-domains', { columns: true }] as const,
  ['failure-domains', { columns: true, language: 'zh', colours: false }] as const,
  ['cluster', {}] as const,
  ['cluster', { language: 'zh', colours: false }] as const,
];

describe.each(designs)('the template %s', (_, design) => {
  const index = indexTopology(design);

  it('needs no confirmation in any of its diagrams', async () => {
    const marked: string[] = [];
    for (const [view, options] of drawings) {
      const { result } = await openText(drawView(index, view, options).text, 'a.mmd');
      if (result.ok && result.design.topology.checks.leftOut)
        marked.push(`${view} ${Object.values(options).join()}`);
    }
    expect(marked).toEqual([]);
  });

  it('needs no confirmation in its config files', async () => {
    expect((await importedDesign(hostFilesOf(design)))?.checks.leftOut).toBeUndefined();
  });
});

it.each(drawings)('marks a remark that was typed into the view %s %j', async (view, options) => {
  const { text } = drawView(indexTopology(templateById('stacked-3-zones')!.build()), view, options);
  const edited = text.replace(
    /^( *master-3[[(]+)"?([^"\])]+)"?/m,
    '$1"$2<br/>(ordered, not delivered)"',
  );
  const { design } = (await openText(edited, 'a.mmd')).result;
  expect(design?.topology.checks.leftOut?.[0]?.kind).toBe(
    edited === text ? undefined : 'guessed-drawing',
  );
});
