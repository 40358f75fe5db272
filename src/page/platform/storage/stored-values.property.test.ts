import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { message } from '../../../design/model/message.ts';
import { parseStoredDesign, serialiseForStorage } from '../../../design/persistence/own-text.ts';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { arbitraryV1Design } from '../../../testing/generators/arbitrary-v1-design.ts';
import { lostStrings } from '../../../testing/outputs/lost-strings.ts';
import { undoStepsEndingAt } from './history-storage.ts';
import { newVersion } from './new-version.ts';

it('keeps every string of quorate/v1 in the design, its versions and its undo steps', async () => {
  await fc.assert(
    fc.property(arbitraryV1Design(), (stored) => {
      const text = JSON.stringify(stored);
      const edited = runCommands(parseStoredDesign(text)!, { type: 'add-host' });
      const step = { topology: stored as never, label: message({ en: 'Rename' }) };
      const steps = undoStepsEndingAt(text, { ...step, past: [step], future: [step] });
      for (const saved of [
        parseStoredDesign(serialiseForStorage(edited)),
        parseStoredDesign(newVersion('a', edited, { name: 'May', note: '', origin: 'user' }).text),
        steps?.past,
        steps?.future,
      ])
        expect(lostStrings(stored, saved)).toEqual([]);
    }),
  );
});
