import { describe, expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { templateById, templates } from '../design/model/templates/registry.ts';
import type { Topology } from '../design/model/topology.ts';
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

/** These texts have no caption, so each also needs a confirmation for what no view shows. */
const doubtsAboutLabels = (design: Topology | undefined): string[] =>
  (design?.checks.leftOut ?? []).map(({ kind }) => kind).filter((kind) => kind !== 'drawn-verdict');

describe.each(designs)('the template %s', (_, design) => {
  const index = indexTopology(design);

  it('is read without a guess from any of its diagrams', async () => {
    const marked: string[] = [];
    for (const [view, options] of drawings) {
      const { result } = await openText(drawView(index, view, options).text, 'a.mmd');
      if (result.ok && doubtsAboutLabels(result.design.topology).length > 0)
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
  expect(doubtsAboutLabels(design?.topology)[0]).toBe(
    edited === text ? undefined : 'guessed-drawing',
  );
});
