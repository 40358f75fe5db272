import type { LayerChangeId } from '../../../design/commands/offers/layer-change-ids.ts';
import type { ActionRow } from '../../platform/react/actions.tsx';
import { needsEditing, opensDialog, actionCondition } from './action-helpers.ts';

const masters = actionCondition(
  ({ document }) =>
    document.getState().topology.components.some(({ kind }) => kind === 'control-plane'),
  { en: 'The design has no masters yet.' },
);

function layerChangeAction(id: LayerChangeId): ActionRow {
  return {
    needs: [needsEditing, masters],
    run: async (workspace) => {
      const { changeTopology } = await import('./apply-layer-change.ts');
      await changeTopology(workspace, id);
    },
  };
}

export const changeActions = {
  'change-external-etcd': layerChangeAction('external-etcd'),
  'change-stacked-etcd': layerChangeAction('stacked-etcd'),
  'change-more-masters': layerChangeAction('more-masters'),
  'change-more-etcd': layerChangeAction('more-etcd'),
  'change-front': { needs: [needsEditing, masters], run: opensDialog('front') },
  'change-zone-like': layerChangeAction('zone-like'),
} satisfies Record<string, ActionRow>;
