import { localizedTexts } from '../../design/model/message.ts';
import { z } from '../../design/model/schema/z.ts';
import { writeDocument } from '../../design/persistence/write-document.ts';
import { changesSchema, word } from '../edit/changes.ts';
import { prepareEdit, saveEdit } from '../edit/edit-file.ts';
import { confinedPath, confinedSource } from './own-folder.ts';
import { defineTool } from './tool.ts';

const texts = localizedTexts({
  repeated: 'The user has undone this change, so it was not saved. Ask before you repeat it.',
  undone: 'The user has undone your last change.',
  edited: 'The user has edited the file since your last change.',
  goalMissed: 'The design does not meet its goal “{goal}”. Tell the user.',
  created: 'Created {file}.',
  saved: 'Saved {file}.',
  unchanged: '{file} is unchanged.',
});

export const designTool = defineTool({
  description:
    'Create or change the design of a Kubernetes control plane. Saves it, and returns the verdict, changes and problems. If one change is refused, none is saved.',
  writes: true,
  input: z.strictObject({
    file: word.check(z.describe('The design, such as prod.topology.json or .yaml')),
    ...changesSchema.shape,
  }),
  async run({ file: given, ...changes }, { environment, voice, written }) {
    const file = await confinedPath(given, 'write', voice);
    const from = changes.from && (await confinedSource(changes.from, voice));
    const last = written.get(file);
    const edit = await prepareEdit(file, { ...changes, from }, environment, voice, {
      lastTold: last?.after,
    });
    const before = edit.before && writeDocument(edit.before.topology);
    const after = writeDocument(edit.topology);
    written.delete(file);
    const isTouched = last !== undefined && before !== undefined && before !== last.after;
    const isUndone = isTouched && before === last.before;
    // Refuses to repeat a change that the user undid, but only once, because the agent may then
    // have asked.
    if (isUndone && after === last.after) voice.refuse(texts.repeated);
    await saveEdit(edit, voice);
    if (before !== after) written.set(file, { before, after });
    else if (last !== undefined && !isTouched) written.set(file, last);
    const edited = before === after ? texts.unchanged : texts.saved;
    return [
      edit.warning,
      edit.missedGoal && voice.say(texts.goalMissed, { goal: edit.missedGoal }),
      isTouched ? voice.say(isUndone ? texts.undone : texts.edited) : undefined,
      edit.newFileWarning,
      voice.say(before === undefined ? texts.created : edited, { file }),
      ...edit.lines(),
    ].filter((line) => line !== undefined);
  },
});
