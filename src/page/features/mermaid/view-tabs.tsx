import type { KeyboardEvent, ReactNode } from 'react';
import { viewOf } from '../../../picture/mermaid/registry.ts';
import type { PanelView } from '../../../picture/mermaid/short-view.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useText } from '../../platform/react/workspace.tsx';
import styles from './mermaid-panel.module.css';
import { texts } from './texts.ts';

export interface ViewTabsProps {
  readonly views: readonly PanelView[];
  readonly view: PanelView;
  readonly onChoose: (view: PanelView) => void;
  /** Id of the element that shows the view. */
  readonly panelId: string;
}

/** Returns a function that gives the name of a view's tab. */
export function useViewName(): (view: PanelView) => string {
  const t = useTexts(texts);
  const { pick } = useText();
  return (view) => (view === 'zones' ? t('zones') : pick(viewOf(view).title));
}

/** The views as tabs. The arrow keys move between them and open them. */
export function ViewTabs({ views, view, onChoose, panelId }: ViewTabsProps): ReactNode {
  const t = useTexts(texts);
  const nameOf = useViewName();
  const move = (event: KeyboardEvent<HTMLElement>): void => {
    const at = views.indexOf(view);
    const to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: -1 }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    const tab = [...(event.currentTarget.parentElement?.querySelectorAll('button') ?? [])].at(
      to % views.length,
    );
    tab?.focus();
    tab?.click();
  };
  return (
    <div role="tablist" aria-label={t('views')} className={styles['tabs']}>
      {views.map((id) => (
        <button
          key={id}
          type="button"
          role="tab"
          aria-selected={id === view}
          aria-controls={panelId}
          tabIndex={id === view ? 0 : -1}
          onClick={() => onChoose(id)}
          onKeyDown={move}
        >
          {nameOf(id)}
        </button>
      ))}
    </div>
  );
}
