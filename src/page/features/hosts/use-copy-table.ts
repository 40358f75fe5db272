import { elementsToTsv } from '../../../design/lists/write-rows.ts';
import { message } from '../../../design/model/message.ts';
import { useCopyText } from '../../platform/react/copy-text.ts';
import { topologyIndex, useWorkspace } from '../../platform/react/workspace.tsx';
import { hostRows } from './rows.ts';

const copied = { en: 'Table copied. Paste it into a spreadsheet.' };

/** Returns a function that copies all endpoints and hosts as rows of a spreadsheet. */
export function useCopyTable(): () => void {
  const { document } = useWorkspace();
  const copy = useCopyText();
  return () => {
    const index = topologyIndex(document.getState().topology);
    const ids = hostRows({ index, download: 'configs' }).map(({ id }) => id);
    copy(elementsToTsv(index, ids), message(copied));
  };
}
