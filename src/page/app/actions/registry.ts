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

/** One table for each group. Lists of actions keep the order of its rows. */
const tablesWith = (services: Services) =>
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

type Tables = ReturnType<typeof tablesWith>;
type Ids = { [Group in ActionGroup]: keyof Tables[Group] }[ActionGroup];
type Rows = Readonly<Record<Ids, ActionRow>>;

declare module '../../platform/react/actions.tsx' {
  interface ActionTables extends Rows {}
}

export function createActions(services: Services): Actions {
  const tables = tablesWith(services);
  const actions = actionGroups.flatMap((group) =>
    Object.entries<ActionRow>(tables[group]).map(([key, row]): [ActionId, Action] => {
      const id = key as ActionId;
      return [id, { id, group, ...row }];
    }),
  );
  return Object.fromEntries(actions) as Actions;
}
