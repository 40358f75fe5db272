import { Check, Copy } from 'lucide-react';
import { useEffect, useState, type ReactNode } from 'react';
import { message } from '../../../design/model/message.ts';
import { writeClipboard } from '../../platform/browser/clipboard.ts';
import { mermaidToCopy } from '../../platform/drawing/mermaid-panel-state.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useWorkspace } from '../../platform/react/workspace.tsx';
import { announce } from '../../ui/announce.ts';
import { Button } from '../../ui/button.tsx';
import styles from './mermaid-panel.module.css';
import { texts } from './texts.ts';

/** How long the button says “Copied”, in milliseconds. */
const confirmation = 2_000;

/** Copies the text that the panel shows. */
export function CopyMermaidButton({ isNext }: { readonly isNext: boolean }): ReactNode {
  const t = useTexts(texts);
  const workspace = useWorkspace();
  const [copies, setCopies] = useState(0);
  useEffect(() => {
    if (copies === 0) return undefined;
    const timer = setTimeout(() => setCopies(0), confirmation);
    return () => clearTimeout(timer);
  }, [copies]);
  const copy = async (): Promise<void> => {
    try {
      await writeClipboard(mermaidToCopy(workspace, 'panel'));
      setCopies((count) => count + 1);
      announce(t('copied'));
    } catch {
      workspace.session.getState().notify('warning', message({ en: texts.refused }));
    }
  };
  return (
    <Button
      variant={isNext ? 'primary' : 'default'}
      icon={copies > 0 ? Check : Copy}
      className={styles['copy']}
      onClick={() => void copy()}
    >
      {t(copies > 0 ? 'copied' : 'copy')}
    </Button>
  );
}
