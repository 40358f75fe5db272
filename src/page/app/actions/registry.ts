import {
  actionGroups,
  type Action,
  type ActionGroup,
  type ActionId,
  type ActionRow,
  type ActionRows,
  type Actions,
} from '../../platform/react/actions.tsx';
import type { Services } from '../services.ts';
import { add } from './add.ts';
import { arrangeActions } from './arrange.ts';
import { changeActions } from './change.ts';
import { designActions } from './design.ts';
import { edit } from './edit.ts';
import { help } from './help.ts';
import { outputActions } from './output.ts';
import { panels } from './panels.ts';
import { select } from './select.ts';
import { viewActions } from './view.ts';

/** All actions, in one table for each group. The page lists actions in the order of these rows. */
const actionTables = (services: Services) =>
  ({
    edit,
    add,
    change: changeActions,
    arrange: arrangeActions,
    select,
    view: viewActions(services),
    panels,
    design: designActions(services),
    output: outputActions(services),
    help,
  }) satisfies Record<ActionGroup, ActionRows>;

type Tables = ReturnType<typeof actionTables>;
type Ids = { [Group in ActionGroup]: keyof Tables[Group] }[ActionGroup];
type Rows = Readonly<Record<Ids, ActionRow>>;

declare module '../../platform/react/actions.tsx' {
  interface ActionTables extends Rows {}
}

export function createActions(services: Services): Actions {
  const tables = actionTables(services);
  const actions = actionGroups.flatMap((group) =>
    Object.entries<ActionRow>(tables[group]).map(([key, row]): [ActionId, Action] => {
      const id = key as ActionId;
      return [id, { id, group, ...row }];
    }),
  );
  return Object.fromEntries(actions) as Actions;
}
