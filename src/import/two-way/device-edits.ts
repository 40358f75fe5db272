import { deviceIdOf } from '../../design/model/load-balancing/devices.ts';
import { localizedTexts } from '../../design/model/message.ts';
import type { DrawnDevice } from '../mermaid/simplify/flowchart-devices.ts';
import type { NamedPlaces } from '../mermaid/simplify/flowchart-places.ts';
import { findNamedHostOrDomain } from './place-edits.ts';
import { earlierIdOf } from './comparison.ts';
import { type ComparedTexts, elementsOf } from './text-edits.ts';

const texts = localizedTexts({
  noEndpoint: '{name} was not added, because the design has no external load balancer.',
});

/** Adds, renames, moves and removes the devices of the company's own load balancer. */
export function planApplianceEdits(
  { plan, before, oldShapes, shapes }: ComparedTexts,
  old: readonly DrawnDevice[],
  edited: readonly DrawnDevice[],
  places: NamedPlaces,
): void {
  const domainOf = ({ box }: DrawnDevice): string | undefined =>
    elementsOf(shapes, box).find((id) => plan.index.domains.has(id));
  for (const is of edited) {
    if (old.some(({ id }) => id === is.id)) continue;
    const own = plan.index.topology.endpoints.filter(({ kind }) => kind === 'external-lb');
    const endpoint = (own.find(({ id }) => elementsOf(shapes, is.endpoint).includes(id)) ?? own[0])
      ?.id;
    const { name } = is;
    const failureDomain =
      domainOf(is) ?? findNamedHostOrDomain(plan.index, places.get(is.id) ?? [])?.id;
    const place = failureDomain === undefined ? {} : { failureDomain };
    if (endpoint === undefined) plan.addNote(texts.noEndpoint, { name });
    else plan.run({ type: 'add-device', endpoint, name, ...place }, name);
  }
  for (const was of old) {
    const id = deviceIdOf(oldShapes.get(was.id)?.elements[0] ?? '');
    const is = edited.find((each) => each.id === was.id);
    if (id === undefined) continue;
    if (is === undefined) {
      plan.run({ type: 'remove', ids: [id] }, was.name);
      continue;
    }
    if (is.name !== was.name) plan.run({ type: 'rename', id, name: is.name }, is.name);
    if (earlierIdOf(before, is.box) !== was.box) {
      plan.run({ type: 'move-host', host: id, failureDomain: domainOf(is) ?? null }, is.name);
    }
  }
}
