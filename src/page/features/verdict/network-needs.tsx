import { ChevronDown } from 'lucide-react';
import type { ReactNode } from 'react';
import { message } from '../../../design/model/message.ts';
import { describeNeeds } from '../../../verdict/statement/statement.ts';
import { useDocument, useSession, useText } from '../../platform/react/workspace.tsx';
import { Menu } from '../../ui/menu.tsx';
import { testIds } from '../../ui/test-ids.ts';
import { LineMenuEntries } from './line-menu.tsx';
import { editOfAnswer } from './step-button.tsx';
import styles from './verdict.module.css';

const heading = message({ en: 'If your network is different, choose what applies:' });

/** What the verdict needs from the network. A click offers the edits which say that it is not true. */
export function NetworkNeeds(): ReactNode {
  const { say } = useText();
  const readOnly = useDocument((state) => state.readOnly);
  const assessment = useSession((state) => state.assessment);
  const { statement, networkCorrections = [] } = assessment ?? {};
  const needs = statement && describeNeeds(statement);
  if (needs === undefined) return null;
  const props = {
    className: styles['needs'],
    title: say(needs),
    'data-needs': true,
    'data-testid': testIds.verdictNeeds,
  };
  if (readOnly || networkCorrections.length === 0) return <span {...props}>{say(needs)}</span>;
  const choices = networkCorrections.map((each) => editOfAnswer(each));
  return (
    <Menu
      trigger={
        <button type="button" {...props}>
          {say(needs)}
          <ChevronDown size={12} aria-hidden />
        </button>
      }
      menu={<LineMenuEntries heading={heading} choices={choices} />}
    />
  );
}
