import {
  layerChangeIds,
  type LayerChangeId,
} from '../../../design/commands/offers/layer-change-ids.ts';
import type { ActionRow } from '../../platform/react/actions.tsx';
import { needsEditing, actionCondition } from './action-helpers.ts';

const masters = actionCondition(
  ({ document }) =>
    document.getState().topology.components.some(({ kind }) => kind === 'control-plane'),
  { en: 'The design has no masters yet.' },
);

/** One action for each change of topology. “Spread hosts across zones” includes `spread`. */
export const changeActions = Object.fromEntries(
  layerChangeIds
    .filter((id) => id !== 'spread')
    .map((id): [string, ActionRow] => [
      `change-${id}`,
      {
        needs: [needsEditing, masters],
        run: async (workspace) => {
          const { changeTopology } = await import('../change-topology.ts');
          changeTopology(workspace, id);
        },
      },
    ]),
) as Record<`change-${Exclude<LayerChangeId, 'spread'>}`, ActionRow>;
