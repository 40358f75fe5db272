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
import { arrange } from './arrange.ts';
import { change } from './change.ts';
import { design } from './design.ts';
import { edit } from './edit.ts';
import { help } from './help.ts';
import { output } from './output.ts';
import { panels } from './panels.ts';
import { select } from './select.ts';
import { view } from './view.ts';

/** One table for each group. Lists of actions keep the order of its rows. */
const tablesWith = (services: Services) =>
  ({
    edit,
    add: add(services),
    change,
    arrange,
    select,
    view: view(services),
    panels,
    design: design(services),
    output: output(services),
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
