import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import type { Layout, Shape } from '../../../../design/layout/layout.ts';
import { inLanguage, type Language } from '../../../../design/model/message.ts';
import { externalServices } from '../../../../design/services/services.ts';
import {
  labelHeight,
  labelWidth,
  marginLabelX,
  type LayerLabel,
} from '../../../../picture/drawn/layer-labels.ts';
import type { PlayedShape } from '../../../../verdict/analysis/scenario/played-scene.ts';

/** The same as in the picture, whose code the canvas does not load. */
const title = { en: 'External services' };

/**
 * The simulated state of a service on a card: its own failure, or that of all its hosts there. A
 * role that fails does not affect it.
 */
export function playedService(
  { service }: Shape,
  played: ReadonlyMap<string, PlayedShape> | undefined,
): PlayedShape | undefined {
  const own = played?.get(service?.id ?? '');
  const states = service?.hosts.map((host) => played?.get(host)) ?? [];
  const isDown = (state: PlayedShape | undefined): boolean =>
    state?.fate === 'failed' || state?.fate === 'dead' || state?.fate === 'unreachable';
  if (isDown(own)) return own;
  return states.every(isDown) ? states[0] : undefined;
}

/** The row label of the external services, if there are any. */
export function externalServicesLabel(
  index: TopologyIndex,
  layout: Layout,
  language: Language,
): LayerLabel[] {
  const members = externalServices(index).map(({ id }) => id);
  const first = layout.shapes.get(members[0] ?? '')?.rect;
  if (first === undefined) return [];
  const y = first.y + (first.height - labelHeight) / 2;
  const rect = { x: marginLabelX(layout.bounds), y, width: labelWidth, height: labelHeight };
  const name = inLanguage(title, language);
  // Like the hosts without a role, the row has no components and no counter.
  return [{ key: 'empty', name, needs: '', element: undefined, members, rect }];
}
