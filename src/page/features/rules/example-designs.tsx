import type { ReactNode } from 'react';
import type { RuleExample } from '../../../help/rule-pages/example.ts';
import { labelledChangeText, pageWords } from '../../../help/rule-pages/words.ts';
import { useText } from '../../platform/react/workspace.tsx';
import { ExamplePicture } from './example-picture.tsx';

/** A design with the problem, and the same design after the fix. */
export function ExampleDesigns({ example }: { example: RuleExample }): ReactNode {
  const { language, pick } = useText();
  const { bad, good, changes } = example;
  return (
    <>
      <h4>{pick(pageWords.bad)}</h4>
      <ExamplePicture heading={pick(pageWords.bad)} example={bad} tone="bad" />
      {good !== null && (
        <>
          <h4>{pick(pageWords.good)}</h4>
          <p>{pick(pageWords.fixed)}</p>
          <ul>
            {changes
              .map((change) => labelledChangeText(change, language))
              .map((text) => (
                <li key={text}>{text}</li>
              ))}
          </ul>
          <ExamplePicture heading={pick(pageWords.good)} example={good} tone="good" />
        </>
      )}
    </>
  );
}
