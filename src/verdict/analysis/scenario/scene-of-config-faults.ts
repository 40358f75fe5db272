import type { PlayedScene, PlayedShape } from './played-scene.ts';
import type { StoppedParts } from './parts-disabled-by-faults.ts';

/**
 * Returns the canvas state without a simulated failure. It marks only the parts that configuration
 * faults disable.
 */
export function sceneOfConfigFaults({
  unusable,
  impaired,
  links,
  open,
}: StoppedParts): PlayedScene {
  const shapes = new Map<string, PlayedShape>([
    ...unusable.map((id) => [id, { fate: 'unusable', why: 'stopped' }] as const),
    ...impaired.map((id) => [id, { fate: 'impaired', why: 'stopped' }] as const),
  ]);
  const cut = new Set(links);
  const unsure = new Set(open);
  const link: PlayedScene['link'] = ({ id, from, to }) => {
    if (cut.has(id)) return 'cut';
    return unsure.has(id) || unsure.has(`${from}:${to}`) ? 'open' : undefined;
  };
  return { shapes, moves: [], link };
}
