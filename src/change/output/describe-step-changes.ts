import { groupBy } from '../../design/model/utils/group-by.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { inlineCode, joinWithSpaces } from '../../report/blocks/inline.ts';
import type { ChangeStep } from '../change-plan.ts';

const texts = localizedTexts({
  always: 'This step changes {hosts}.',
  optional:
    'On {hosts}, this step updates the following files or services only if Quorate originally set them up.',
  files: 'Files: {names}.',
  services: 'Services: {names}.',
});

/** One line for each group of hosts on which a step changes the same files and services. */
export function describeNamedChanges({ changes }: ChangeStep): Message[] {
  return [false, true].flatMap((optional) => {
    const chosen = changes.filter(
      ({ files, services, isOptional = false }) =>
        isOptional === optional && files.length + services.length > 0,
    );
    const merged = Array.from(
      groupBy(chosen, ({ host }) => host),
      ([host, own]) => {
        const files = [...new Set(own.flatMap((each) => each.files))];
        const isInNamedFolder = (path: string): boolean =>
          files.some(
            (folder) => folder.endsWith('/') && folder !== path && path.startsWith(folder),
          );
        const services = [...new Set(own.flatMap((each) => each.services))];
        return { host, files: files.filter((path) => !isInNamedFolder(path)), services };
      },
    );
    return Array.from(
      groupBy(merged, ({ files, services }) => [files, services].join()).values(),
      (alike) =>
        joinWithSpaces(
          message(optional ? texts.optional : texts.always, {
            hosts: alike.map(({ host }) => host),
          }),
          ...(['files', 'services'] as const).flatMap((kind) => {
            const names = alike[0]?.[kind].map((name) => inlineCode(name)) ?? [];
            return names.length === 0 ? [] : message(texts[kind], { names });
          }),
        ),
    );
  });
}
