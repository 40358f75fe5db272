import { expect, it } from 'vitest';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { layoutTopology } from '../../../../design/layout/layout-topology.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { drawnRects } from '../scene/drawn-ids.ts';
import { frameOnMap, mapOutlines, placeOnMap } from './map-picture.ts';

const map = { width: 100, height: 50 };

it('shows the whole drawing, centred and undistorted', () => {
  const place = placeOnMap([{ x: -100, y: 0, width: 840, height: 100 }], map);
  expect(place).toEqual({ scale: 0.1, origin: { x: 18, y: 20 } });
});

it('omits shapes that would be too small', () => {
  const index = indexTopology(topology().zones(2).stacked(2).build());
  const rects = drawnRects(layoutTopology(index), []);
  const families = (scale: number): string[] =>
    mapOutlines(index, rects, { scale, origin: { x: 0, y: 0 } })
      .filter(([, outline]) => outline !== '')
      .map(([family]) => family);
  expect(families(0.1)).toEqual(['place', 'host', 'control-plane', 'etcd']);
  expect(families(0.01)).toEqual(['place', 'host']);
});

it('keeps a corner of the view on the minimap, however far it has moved', () => {
  const place = { scale: 0.1, origin: { x: 0, y: 0 } };
  const view = { x: 200, y: 100, width: 400, height: 200 };
  expect(frameOnMap(view, place, map)).toEqual({ x: 20, y: 10, width: 40, height: 20 });
  expect(frameOnMap({ ...view, x: 9000, y: -9000 }, place, map)).toMatchObject({ x: 96, y: -16 });
});
