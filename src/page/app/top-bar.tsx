import { ChevronDown, Link, Menu as MenuIcon, Save, TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { blankTopology } from '../../design/model/blank-topology.ts';
import { useAction, type ActionId } from '../platform/react/actions.tsx';
import { useNarrow } from '../platform/react/narrow.ts';
import { useDocument, useSession, useWorkspace } from '../platform/react/workspace.tsx';
import { useTexts } from '../platform/react/use-texts.ts';
import { comparisonIn } from '../store/mode.ts';
import { Button, type ButtonProps } from '../ui/button.tsx';
import { IconButton } from '../ui/icon-button.tsx';
import { PartBoundary } from '../ui/lazy-part.tsx';
import { Menu } from '../ui/menu.tsx';
import { testIds } from '../ui/test-ids.ts';
import { Toolbar } from '../ui/toolbar.tsx';
import styles from './app.module.css';
import { ImportButton } from './import-title.tsx';
import { lazyFeature } from './lazy-feature.ts';
import { Logo } from './logo.tsx';
import { openEditableCopy } from './open-to-read.ts';
import { texts } from './texts.ts';
import { MainMenuEntries } from './top-bar-menus.tsx';

const ChangesNote = lazyFeature(
  async () => (await import('../features/changes/changes-line.tsx')).PendingChangesLabel,
);

export function TopBar(): ReactNode {
  return useDocument((state) => state.readOnly) ? <ReadOnlyTopBar /> : <EditorTopBar />;
}

function Brand(): ReactNode {
  return (
    <h1 className={styles['brand']}>
      <Logo />
      <span className={styles['wordmark']}>Quorate</span>
    </h1>
  );
}

function ReadOnlyTopBar(): ReactNode {
  const t = useTexts(texts);
  const workspace = useWorkspace();
  const name = useDocument((state) => state.topology.metadata.name);
  return (
    <header className={styles['topBar']} data-region data-reader>
      <Brand />
      <p className={styles['read']}>
        <b>{name || t('unnamed')}</b>
        {t('readOnly')}
      </p>
      <Button onClick={() => openEditableCopy(workspace)}>{t('editCopy')}</Button>
    </header>
  );
}

function EditorTopBar(): ReactNode {
  const t = useTexts(texts);
  const narrow = useNarrow();
  const menu = (
    <Menu
      trigger={
        narrow ? (
          <IconButton icon={MenuIcon} label={t('menu')} data-action="menu" />
        ) : (
          <Button variant="ghost" icon={MenuIcon} data-action="menu">
            {t('menu')}
          </Button>
        )
      }
      menu={<MainMenuEntries />}
    />
  );
  return (
    <header className={styles['topBar']} data-region>
      <div className={styles['start']}>
        <Brand />
        {menu}
        {!narrow && <TextButton id="new-design" label={t('new')} />}
        {!narrow && <TextButton id="open-file" label={t('open')} />}
      </div>
      <div className={styles['design']}>
        <DesignName />
        {!narrow && <SaveState />}
        {!narrow && <ImportButton />}
      </div>
      <Toolbar label={t('regions.toolbar')}>
        <ActionButton id="undo" />
        {!narrow && <ActionButton id="redo" />}
        {!narrow && <TextButton id="copy-share-link" icon={Link} variant="default" />}
        <TextButton id="export" label={t('export')} variant="default" />
      </Toolbar>
    </header>
  );
}

interface TextButtonProps extends Pick<ButtonProps, 'variant' | 'icon'> {
  readonly id: ActionId;
  readonly label?: string;
}

/** A button with a short text. It has no tooltip, which would only repeat the text. */
function TextButton({ id, label, icon, variant = 'ghost' }: TextButtonProps): ReactNode {
  const action = useAction(id);
  return (
    <Button
      variant={variant}
      icon={icon}
      data-action={id}
      disabled={!action.enabled}
      onClick={action.run}
    >
      {label ?? action.label}
      {id === 'export' && <ChevronDown size={15} aria-hidden />}
    </Button>
  );
}

function ActionButton({ id }: { id: ActionId }): ReactNode {
  const action = useAction(id);
  if (action.icon === undefined) return null;
  return (
    <IconButton
      icon={action.icon}
      pressed={action.checked}
      data-action={id}
      label={action.label}
      shortcut={action.shortcut}
      disabled={!action.enabled}
      onClick={action.run}
    />
  );
}

function DesignName(): ReactNode {
  const t = useTexts(texts);
  const name = useDocument((state) => state.topology.metadata.name);
  const dispatch = useDocument((state) => state.dispatch);
  // Selects the default name, so that typing replaces it. Also runs on click, because a click can
  // clear the selection made on focus.
  const selectDefault = ({ currentTarget }: { currentTarget: HTMLInputElement }): void => {
    if (name === blankTopology().metadata.name) currentTarget.select();
  };
  return (
    <input
      className={styles['name']}
      aria-label={t('designName')}
      value={name}
      maxLength={512}
      spellCheck={false}
      onFocus={selectDefault}
      onClick={selectDefault}
      onChange={(event) =>
        dispatch(
          { type: 'update-settings', part: 'metadata', patch: { name: event.target.value } },
          { mergeKey: 'design-name' },
        )
      }
      onKeyDown={(event) => {
        if (event.key === 'Enter' || event.key === 'Escape') event.currentTarget.blur();
      }}
    />
  );
}

function SaveState(): ReactNode {
  const t = useTexts(texts);
  const inBrowser = useSession((session) => session.saveState);
  const disk = useSession((session) => session.disk);
  const { run } = useAction('save-file');
  const isProposed = useSession((session) => comparisonIn(session)?.openApart !== undefined);
  if (isProposed) {
    return (
      <span className={styles['saved']}>
        <PartBoundary>
          <ChangesNote />
        </PartBoundary>
      </span>
    );
  }
  if (disk === null) {
    return (
      <span className={styles['saved']} data-testid={testIds.saveState}>
        {t(`saveState.${inBrowser}`)}
      </span>
    );
  }
  const { file, state } = disk;
  const text = t(`disk.${state}`, { file });
  return (
    <span className={styles['saved']} title={text} data-testid={testIds.saveState}>
      {state === 'saved' || state === 'saving' ? (
        text
      ) : (
        <Button
          size="s"
          variant="ghost"
          icon={state === 'asks' ? Save : TriangleAlert}
          onClick={run}
        >
          {text}
        </Button>
      )}
    </span>
  );
}
