import { localizedTexts, type Localized, type MessageData } from '../../design/model/message.ts';
import type { DesignDraft } from '../../design/commands/draft.ts';

/** How one kind of question is asked and answered. */
export interface Definition {
  readonly question: Localized;
  readonly condition: Localized;
  /** What an import has drawn, if that is not the better answer. */
  readonly guess?: Localized;
  readonly data?: MessageData;
  /** False if the worse answer is the likely one. The verdict begins with the likely answer. */
  readonly isLikely?: boolean;
  /** Absent if only a value can say it. */
  readonly yes?: readonly [Localized, (draft: DesignDraft) => void];
  readonly no?: readonly [Localized, (draft: DesignDraft) => void];
}

/** Short answers, for buttons. */
export const answers = localizedTexts({
  thereIs: 'There is',
  thereIsNot: 'There isn’t',
  thereAre: 'There are',
  thereAreNot: 'There aren’t',
  theyDo: 'They do',
  theyDoNot: 'They don’t',
  itDoes: 'It does',
  itDoesNot: 'It doesn’t',
  itIs: 'It is',
  isRight: { en: 'It is', as: 'value' },
  itIsNot: 'It isn’t',
  isSet: 'It is set',
  isNotSet: 'It isn’t set',
  theyAre: 'They are',
  theyAreNot: 'They aren’t',
  nowhere: 'Nowhere',
  onMasters: 'On the masters',
  onOtherHosts: 'On other hosts',
  oneForEach: 'One zone for each',
  oneForAll: 'One zone for all',
  itRuns: 'It is running',
  itWasDeleted: 'It was deleted',
});
