import { ChevronLeft, Copy } from 'lucide-react';
import { useMemo, type ReactNode } from 'react';
import type { DesignBundle } from '../../../bundle/design-bundle.ts';
import { joinWithAnd } from '../../../design/model/wording/join-list.ts';
import { message, renderMessage, type Message } from '../../../design/model/message.ts';
import { useCopyText } from '../../platform/react/copy-text.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useText } from '../../platform/react/workspace.tsx';
import { Button } from '../../ui/button.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { baseName } from './file-groups.ts';
import { FileLines } from './file-lines.tsx';
import { fileRemarksOf } from './file-notes.ts';
import styles from './files.module.css';
import { texts } from './texts.ts';

interface FileViewProps {
  readonly bundle: DesignBundle;
  readonly path: string;
  /** The lines that have this text are marked. */
  readonly query: string;
  /** Returns to the file list. Set only if the file is shown instead of the list, as on a phone. */
  readonly onBack: (() => void) | undefined;
}

const mostNames = 3;

/** One file with its limits, or why it cannot be written. */
export function FileView({ bundle, path, query, onBack }: FileViewProps): ReactNode {
  const t = useTexts(texts);
  const { language } = useText();
  const copy = useCopyText();
  const file = bundle.files.find((each) => each.path === path);
  const host = bundle.hosts.find(({ folder }) => path.startsWith(folder));
  const own = path.slice(host?.folder.length ?? 0);
  const name = baseName(path);
  const folder = own.slice(0, -name.length);
  const twins = useMemo(() => {
    const same = new Set(
      bundle.files.filter(({ content }) => content === file?.content).map((each) => each.path),
    );
    return bundle.hosts.filter((each) => host && each !== host && same.has(each.folder + own));
  }, [bundle, file, host, own]);
  const names = renderMessage(
    joinWithAnd(twins.slice(0, mostNames).map((each) => each.name)),
    language,
  );
  const { notes, limits } = fileRemarksOf(bundle, path);
  const absent = bundle.absent.find((each) => each.path === path);
  return (
    <section className={styles['file']} aria-label={path}>
      <div className={styles['about']}>
        {onBack && (
          <IconButton ref={takeFocus} icon={ChevronLeft} label={t('file.back')} onClick={onBack} />
        )}
        <div>
          <h3>
            <span>{host ? `${host.name}: ${folder && `/${folder}`}` : folder}</span>
            {name}
          </h3>
          <p>
            {twins.length > mostNames
              ? t('file.sameOnMany', { count: twins.length })
              : twins.length > 0 && t('file.same', { names })}
          </p>
        </div>
        {file && (
          <Button
            size="s"
            icon={Copy}
            onClick={() => copy(file.content, message({ en: '{name} copied.' }, { name }))}
          >
            {t('file.copy')}
          </Button>
        )}
      </div>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it */}
      <article className={styles['content']} aria-label={name} tabIndex={0}>
        <Remarks title={t('file.absent')} remarks={absent?.reasons ?? []} />
        {file && (
          <>
            <Remarks title={t('file.lacks')} remarks={notes.map((each) => each.message)} />
            <Remarks title={t('file.limits')} remarks={limits.map((each) => each.message)} />
            <FileLines file={file} placeholders={bundle.placeholders} query={query} />
          </>
        )}
      </article>
    </section>
  );
}

/** Focuses the back button when it appears, because the focused list row is now hidden. */
function takeFocus(button: HTMLElement | null): void {
  button?.focus();
}

function Remarks(props: { title: string; remarks: readonly Message[] }): ReactNode {
  const { say } = useText();
  return (
    props.remarks.length > 0 && (
      <div className={styles['remarks']}>
        <h4>{props.title}</h4>
        <ul>
          {[...new Set(props.remarks.map(say))].map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      </div>
    )
  );
}
