import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { applyCommand } from '../../../design/commands/apply.ts';
import type { Command } from '../../../design/commands/command.ts';
import { domainChain, indexTopology } from '../../../design/graph/topology-index.ts';
import { renderMessage, verbatim } from '../../../design/model/message.ts';
import { withDesignNotes } from '../../../design/model/notes.ts';
import { shownAddresses } from '../../../design/model/schema/views.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { offeredPanelViews } from '../../../picture/mermaid/short-view.ts';
import { shownDesign } from '../../../picture/shown-design.ts';
import { ordinaryDesign } from '../../../testing/generators/ordinary-design.ts';
import { drawMermaidView, mermaidTextOf } from '../../platform/drawing/mermaid-panel-state.ts';
import { proposeEdits } from './use-draft.ts';

const domain = '.hidden.example';

/** Gives all hosts a domain, which labels omit, and perhaps names that spell out an address. */
function withHiddenParts(design: Topology, isSpelled: boolean, hasNotes: boolean): Topology {
  const hosts = design.hosts.map((host, at) => ({
    ...host,
    name: `${isSpelled ? `ip-10-9-0-${at + 100}` : `srv${900 - at}`}${domain}`,
  }));
  const components = design.components.map((each) => ({
    ...each,
    name: hosts.find(({ id }) => id === each.host)!.name,
  }));
  const notes = [
    { id: 'note-1', text: 'Agreed' },
    { id: 'note-2', on: hosts[0]!.id, text: 'iLO at 10.9.9.9' },
  ];
  return withDesignNotes({ ...design, hosts, components }, hasNotes ? notes : []);
}

function applied(topology: Topology, commands: readonly Command[]): Topology {
  const result = applyCommand(topology, { type: 'batch', label: verbatim('all'), commands });
  if (!result.ok) throw new Error(result.reason.text.en);
  return result.topology;
}

/** The Mermaid panel with any design, view and options, and one master or load balancer of that design. */
const panels = fc
  .record({
    design: fc
      .tuple(ordinaryDesign, fc.boolean(), fc.boolean())
      .map((all) => withHiddenParts(...all)),
    pick: fc.nat(),
    language: fc.constantFrom('en', 'zh'),
    mermaidComponents: fc.boolean(),
    mermaidAddresses: fc.constantFrom(...shownAddresses),
    mermaidTitle: fc.boolean(),
  })
  .map(({ design, pick, language, ...options }) => {
    const index = indexTopology(design);
    const offered = offeredPanelViews(index);
    const view = offered[pick % offered.length]!;
    const drawn = drawMermaidView(index, view, language, { ...options, mermaidDirections: {} });
    const hosts = [...index.controlPlanes, ...index.loadBalancers];
    const host = index.hosts.get(hosts[(pick >> 2) % hosts.length]!.host)!;
    const { shownText } = shownDesign(index, options.mermaidAddresses !== 'none');
    const shown = shownText(host.name).replace(domain, '');
    const apply = async (text: string) => {
      const result = await proposeEdits(design, view, { text, drawn });
      if (!result.ok) throw new Error(`${renderMessage(result.message, 'en')}\n${text}`);
      const notes = result.notes.map((note) => renderMessage(note, 'en'));
      return { after: applied(design, result.commands), notes };
    };
    const text = mermaidTextOf(drawn);
    return { design, view, text, host, shown, apply, [fc.toStringMethod]: () => text };
  });

const runs = { numRuns: 16, endOnFailure: true };

it('changes nothing for an unedited text', () =>
  fc.assert(
    fc.property(panels, async ({ design, text, apply }) => {
      // The verdict and some frames show a host's full name.
      expect(text.replaceAll(/^accDescr.*|\[.*\]/gm, '')).not.toMatch(/hidden|^%% /m);
      expect(await apply(text)).toEqual({ after: design, notes: [] });
    }),
    runs,
  ));

it('renames a host in its label or everywhere, and keeps its domain and all else', () =>
  fc.assert(
    fc.property(panels, fc.boolean(), async ({ design, text, host, shown, apply }, everywhere) => {
      const where = everywhere
        ? String.raw`\b${shown}\b`
        : String.raw`(?<=\b${shown}[[(]+"?)${shown}\b`;
      const edited = text.replaceAll(new RegExp(where, 'g'), 'athos');
      fc.pre(edited !== text);
      const { after } = await apply(edited);
      const renamed = JSON.stringify(after).replaceAll(`"athos${domain}"`, `"${host.name}"`);
      expect(after.hosts.find(({ id }) => id === host.id)?.name).toBe(`athos${domain}`);
      expect(JSON.parse(renamed)).toEqual(design);
    }),
    runs,
  ));

it('renames a host at its first mention, which can be on its load balancer', () =>
  fc.assert(
    fc.property(panels, async ({ design, text, host, shown, apply }) => {
      const inLabel = String.raw`(?<=^ *[\w-]+[[(]+"?(?:.*<br/>)?(?:on host |on |位于主机 ?|运行于 ?))${shown}\b`;
      const edited = text.replace(new RegExp(inLabel, 'm'), 'athos');
      fc.pre(edited !== text);
      const { after, notes } = await apply(edited);
      const renamed = JSON.stringify(after).replaceAll(`"athos${domain}"`, `"${host.name}"`);
      expect(after.hosts.find(({ id }) => id === host.id)?.name).toBe(`athos${domain}`);
      expect([JSON.parse(renamed), notes]).toEqual([design, []]);
    }),
    { ...runs, numRuns: 8 },
  ));

it('changes only the address of an endpoint, or the software of a load balancer', () =>
  fc.assert(
    fc.property(panels, fc.boolean(), async ({ design, view, text, apply }, isAddress) => {
      const [from, to] = isAddress ? ['10.0.0.100', '10.0.0.99'] : ['HAProxy', 'NGINX'];
      const edited = text.replaceAll(from, to);
      // Zones says that only its hosts and locations can be edited.
      fc.pre(edited !== text && view !== 'zones');
      const { after } = await apply(edited);
      const expected = JSON.stringify(design).replaceAll(
        `"${from.toLowerCase()}"`,
        `"${to.toLowerCase()}"`,
      );
      expect(after).toEqual(JSON.parse(expected));
    }),
    runs,
  ));

it('keeps the locations that the text hides if a zone is renamed, or a host gets a new one', () =>
  fc.assert(
    fc.property(panels, fc.boolean(), async ({ design, view, text, host, shown, apply }, isNew) => {
      const chainIn = (each: Topology) => {
        const index = indexTopology(each);
        return domainChain(index, index.hosts.get(host.id)!.failureDomain);
      };
      const zone = chainIn(design).find(({ kind }) => kind === 'zone');
      fc.pre(view === 'cluster' && zone !== undefined);
      const name = String.raw`\b${zone.name}\b`;
      const where = isNew
        ? new RegExp(String.raw`(?<="${shown}<.*)${name}`)
        : new RegExp(name, 'g');
      const edited = text.replace(where, 'oslo');
      fc.pre(edited !== text);
      const { after } = await apply(edited);
      const outer = (each: Topology) => chainIn(each).filter(({ kind }) => kind === 'region');
      expect(chainIn(after).map((each) => each.name)).toContain('oslo');
      expect(outer(after)).toEqual(outer(design));
      const others = ({ hosts }: Topology) => hosts.filter(({ id }) => !isNew || id !== host.id);
      expect(others(after)).toEqual(others(design));
    }),
    runs,
  ));

/** The line that defines a shape. */
const lineOf = (id: string): RegExp => new RegExp(String.raw`^ *${id}[[(].*\n`, 'm');

it('removes only the host whose line is deleted', () =>
  fc.assert(
    fc.property(panels, async ({ design, text, host, shown, apply }) => {
      const edited = text.replace(lineOf(shown), '');
      fc.pre(edited !== text && !new RegExp(String.raw`\b${shown}\b`).test(edited));
      const { after } = await apply(edited);
      expect(after).toEqual(applied(design, [{ type: 'remove', ids: [host.id] }]));
    }),
    runs,
  ));

/** A new master joins kube-vip. */
const withoutMembers = (endpoint: object): object => ({ ...endpoint, members: [] });

/** Expects that `after` has everything of `design`, and `count` more hosts. */
function expectOnlyAdded(design: Topology, after: Topology, count: number): void {
  const { hosts, components, links, endpoints, etcdClusters, ...rest } = design;
  expect(after).toMatchObject(rest);
  expect(after.hosts).toHaveLength(hosts.length + count);
  for (const [list, old] of [
    [after.hosts, hosts],
    [after.components, components],
    [after.links, links],
    [after.endpoints.map(withoutMembers), endpoints.map(withoutMembers)],
    [
      after.etcdClusters.flatMap(({ members }) => members),
      etcdClusters.flatMap(({ members }) => members),
    ],
  ] as const)
    expect(list).toEqual(expect.arrayContaining([...old]));
}

it('adds only the host of a new line', () =>
  fc.assert(
    fc.property(panels, async ({ design, text, shown, apply }) => {
      const edited = text.replace(
        lineOf(shown),
        (line) => line + line.replaceAll(shown, 'cp-9').replace(/<br\/>[\d.]+/, ''),
      );
      fc.pre(edited !== text);
      const { after } = await apply(edited);
      expectOnlyAdded(design, after, 1);
      expect(after.hosts.map(({ name }) => name)).toContain(`cp-9${domain}`);
    }),
    runs,
  ));

it('keeps the counted workers if their number changes', () =>
  fc.assert(
    fc.property(panels, fc.constantFrom(-1, 2), async ({ design, text, apply }, more) => {
      const edited = text.replace(/(?<=^ *workers\("?)\d+/m, (count) => `${Number(count) + more}`);
      fc.pre(edited !== text);
      const { after, notes } = await apply(edited);
      expectOnlyAdded(design, after, Math.max(more, 0));
      expect(notes).toHaveLength(more < 0 ? 1 : 0);
    }),
    runs,
  ));
