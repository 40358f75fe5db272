import { useMemo } from 'react';
import { memoizeByText } from '../../../../design/model/utils/memoize.ts';
import { type Layout, soleComponent } from '../../../../design/layout/layout.ts';
import type { PlayedShape } from '../../../../verdict/analysis/scenario/played-scene.ts';
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { useText } from '../../../platform/react/workspace.tsx';
import {
  describeSimulatedShape,
  describeFailureState,
  describeService,
  describeShape,
  describeHostStack,
  type ShapeProblems,
} from './describe.ts';
import type { Mark } from './preview.ts';
import type { Texts } from '../texts.ts';
import { playedService } from './services.ts';

/** Returns the accessible name of a shape. */
export type Say = (id: string) => string;

interface Told {
  readonly index: TopologyIndex;
  readonly layout: Layout;
  /** The previewed design, for elements that it still contains. */
  readonly preview: TopologyIndex | undefined;
  readonly found: ShapeProblems;
  readonly played: ReadonlyMap<string, PlayedShape> | undefined;
  /** Changes of shapes between two compared states. Undefined without a comparison. */
  readonly compared: ReadonlyMap<string, Mark> | undefined;
}

/** Returns a memoised function that gives the accessible name of a shape. */
export function useShapeDescriptions(
  t: Texts,
  { index, layout, preview, found, played, compared }: Told,
): Say {
  const { pick, say } = useText();
  return useMemo(
    () =>
      memoizeByText((id) => {
        const drawn = layout.shapes.get(id);
        if (drawn?.kind === 'stack') return describeHostStack(index, drawn, found, played, t, pick);
        if (drawn?.service !== undefined) {
          const name = describeService(preview ?? index, drawn.service, t, say);
          const state = playedService(drawn, played);
          return state ? name + t('aria.separator') + describeFailureState(state, t) : name;
        }
        const only = index.hosts.has(id) ? soleComponent(index, id)?.id : undefined;
        const mark = compared?.get(id) ?? compared?.get(only ?? '');
        const [own, part] = [played?.get(id), played?.get(only ?? '')];
        const shape = own === undefined ? part : { ...part, ...own };
        return [
          describeShape(preview?.elements.has(id) === true ? preview : index, found, id, t, pick),
          mark === undefined ? '' : t(`compared.${mark}`),
          shape === undefined ? '' : describeSimulatedShape(shape, t, say),
        ]
          .filter((part) => part !== '')
          .join(t('aria.separator'));
      }),
    [index, layout, preview, found, played, compared, t, say, pick],
  );
}
