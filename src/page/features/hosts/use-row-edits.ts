import { useMemo } from 'react';
import type { Command } from '../../../design/commands/command.ts';
import { moveInto, moveTo } from '../../../design/commands/move-into.ts';
import type { Message } from '../../../design/model/message.ts';
import { deleteElements, useEdit } from '../../platform/react/edit.ts';
import { topologyIndex, useWorkspace } from '../../platform/react/workspace.tsx';
import { addedElementId } from '../../store/place-item.ts';
import { writeCell, type OutlineColumn } from './cells.ts';
import type { Addition } from './children.ts';
import { rowIdOf } from './outline-tree.ts';

export interface RowEdits {
  /** Writes a cell. Returns the reason if the value is refused. */
  readonly write: (id: string, column: OutlineColumn, value: string | null) => Message | undefined;
  /** Adds an element and selects it. Returns the id of its row, or undefined if it was refused. */
  readonly add: (addition: Addition) => string | undefined;
  readonly remove: (ids: readonly string[]) => boolean;
  /** Moves elements to a location as one undo step. */
  readonly move: (ids: readonly string[], place: string | null) => boolean;
  /** Runs a command. Returns false if it was refused. */
  readonly run: (command: Command) => boolean;
}

/** Functions that edit the design from the outline. Each call is one undo step. */
export function useRowEdits(): RowEdits {
  const { document, session } = useWorkspace();
  const edit = useEdit();
  return useMemo(() => {
    const run = (command: Command): boolean => edit(command).ok;
    return {
      run,
      write(id, column, value) {
        const { topology, dispatch } = document.getState();
        const index = topologyIndex(topology);
        if (column === 'place') {
          const command = moveTo(index, id, value);
          const result = command === undefined ? undefined : dispatch(command);
          return result?.ok === false ? result.reason : undefined;
        }
        const wish = writeCell(index, id, column, value ?? '');
        if (wish?.ok === false) return wish.reason;
        const result = wish === undefined ? undefined : dispatch(wish.command);
        return result?.ok === false ? result.reason : undefined;
      },
      add({ item, command }) {
        const { topology: before } = document.getState();
        if (!run(command)) return undefined;
        const { topology: after } = document.getState();
        const added = addedElementId(before, after, item);
        const made = added && rowIdOf(topologyIndex(after), added);
        if (made !== undefined) session.getState().select([made]);
        return made;
      },
      remove: (ids) => deleteElements({ document, session }, ids).ok,
      move(ids, place) {
        const command = moveInto(topologyIndex(document.getState().topology), ids, place);
        return command !== undefined && run(command);
      },
    };
  }, [document, session, edit]);
}
