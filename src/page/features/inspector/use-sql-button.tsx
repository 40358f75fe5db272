import type { ReactNode } from 'react';
import { DesignDraft } from '../../../design/commands/draft.ts';
import { datastoreOffers } from '../../../design/commands/offers/families/datastore.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { useDocument, usePositionFreeIndex, useText } from '../../platform/react/workspace.tsx';
import { Button } from '../../ui/button.tsx';

/** Replaces etcd by an SQL database. Absent unless the installer can use one. */
export function UseSqlButton(): ReactNode {
  const { say } = useText();
  const index = usePositionFreeIndex();
  const edit = useEdit();
  const readOnly = useDocument((state) => state.readOnly);
  const [offer] = datastoreOffers(index);
  if (offer === undefined || readOnly) return null;
  const apply = (): void => {
    const draft = new DesignDraft(index);
    offer.edit(draft);
    const command = draft.toBatch(offer.label);
    if (command !== undefined) edit(command);
  };
  return (
    <div>
      <Button size="s" onClick={apply}>
        {say(offer.label)}
      </Button>
    </div>
  );
}
