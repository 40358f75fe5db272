import { describe, expect, it } from 'vitest';
import {
  emptyHistory,
  historyLimit,
  recordEdit,
  type History,
} from '../../../design/commands/history.ts';
import { message } from '../../../design/model/message.ts';
import { emptyTopology } from '../../../design/model/topology.ts';
import { undoHistoryStates } from './undo-history-states.ts';

function historyAfter(edits: number): History {
  let history = emptyHistory;
  for (let n = 1; n <= edits; n += 1) {
    const label = message({ en: `edit ${n}` });
    history = recordEdit(history, emptyTopology(`before ${n}`), label);
  }
  return history;
}

const summariseStates = (history: History): [string, string | undefined, string][] =>
  undoHistoryStates(history).map(({ id, step, topology }) => [
    id,
    step?.text.en,
    topology.metadata.name,
  ]);

describe('the earlier states of a design', () => {
  it('are none before the first edit', () => {
    expect(undoHistoryStates(emptyHistory)).toEqual([]);
  });

  it('start with the opened one, then go back from the last step', () => {
    expect(summariseStates(historyAfter(3))).toEqual([
      ['opened', undefined, 'before 1'],
      ['step-3', 'edit 3', 'before 3'],
      ['step-2', 'edit 2', 'before 2'],
    ]);
  });

  it('are limited, and report dropped steps', () => {
    const states = undoHistoryStates(historyAfter(historyLimit + 5));
    expect(states).toHaveLength(31);
    expect(states[0]?.truncated).toBe(true);
    expect(states.at(-1)?.id).toBe(`step-${historyLimit - 29}`);
    expect(undoHistoryStates(historyAfter(5))[0]?.truncated).toBe(false);
  });
});
