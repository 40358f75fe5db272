import type { CommandWord } from '../text/command-words.ts';
import type { ConfigValue } from '../text/yaml-file.ts';

/** One container of a pod. */
export interface PodContainer {
  readonly image: string;
  /** Command and arguments together. */
  readonly words: readonly CommandWord[];
  readonly variables: ReadonlyMap<string, ConfigValue>;
}

/** The containers of a Pod, or of a resource that creates pods: a DaemonSet or Deployment. */
export function podContainers(documents: readonly ConfigValue[]): PodContainer[] {
  return documents.flatMap((document) => {
    const spec = document.at('spec', 'template', 'spec') ?? document.at('spec');
    return (spec?.at('containers')?.items() ?? []).map((container): PodContainer => ({
      image: container.at('image')?.text() ?? '',
      words: ['command', 'args'].flatMap((key) =>
        (container.at(key)?.items() ?? []).flatMap((item) => {
          const text = item.text();
          return text === undefined ? [] : [{ text, line: item.line }];
        }),
      ),
      variables: new Map(
        (container.at('env')?.items() ?? []).flatMap((item): [string, ConfigValue][] => {
          const name = item.at('name')?.text();
          const value = item.at('value');
          return name === undefined || value === undefined ? [] : [[name, value]];
        }),
      ),
    }));
  });
}
