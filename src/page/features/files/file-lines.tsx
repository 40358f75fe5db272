/* oxlint-disable react/no-array-index-key -- lines and their parts have no identity but their place */
import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import type { BundleFile } from '../../../bundle/exporter.ts';
import type { OpenValue } from '../../../design/site/open-values.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useSession } from '../../platform/react/workspace.tsx';
import { Button } from '../../ui/button.tsx';
import type { Token } from '../../ui/code-view/highlight.ts';
import styles from './file-lines.module.css';
import { findPlaceholders } from './find-placeholders.ts';
import { texts } from './texts.ts';

interface FileLinesProps {
  readonly file: BundleFile;
  readonly placeholders: readonly OpenValue[];
  readonly query: string;
}

/**
 * The number of lines shown before “Show all”. The design and runbook of a large cluster have many
 * thousands.
 */
const mostLines = 2000;

/** Renders the lines of a file, and highlights placeholder values. */
export function FileLines({ file, placeholders, query }: FileLinesProps): ReactNode {
  const t = useTexts(texts);
  const set = useSession((state) => state.set);
  const all = useMemo(() => file.content.replace(/\n$/, '').split('\n'), [file]);
  const matchesQuery = (line: string): boolean =>
    query !== '' && line.toLowerCase().includes(query.toLowerCase());
  const [wantsAll, setWantsAll] = useState(false);
  const showsAll = wantsAll || all.findIndex(matchesQuery) >= mostLines;
  const lines = useMemo(() => (showsAll ? all : all.slice(0, mostLines)), [all, showsAll]);
  const tokens = useSyntaxTokens(lines, file.syntax);
  const marks = useMemo(() => {
    const values = new Set(placeholders.flatMap(({ example }) => example ?? []));
    return all.map((line) => findPlaceholders(line, values));
  }, [all, placeholders]);
  const count = new Set(marks.flat().map(({ text }) => text)).size;

  const root = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (query !== '')
      root.current?.querySelector('[data-found]')?.scrollIntoView({ block: 'center' });
  }, [query]);

  return (
    <div ref={root} className={styles['lines']}>
      {count > 0 && (
        <p className={styles['placeholders']} role="note">
          {t('file.placeholders', { count })}{' '}
          <button type="button" onClick={() => set({ panel: 'hosts' })}>
            {t('file.fillIn', { count })}
          </button>
        </p>
      )}
      {lines.map((line, at) => (
        <div
          key={at}
          className={styles['line']}
          data-number={at + 1}
          data-found={matchesQuery(line) || undefined}
        >
          <code>{highlightLine(tokens?.[at] ?? [{ text: line }], marks[at] ?? [])}</code>
        </div>
      ))}
      {lines.length < all.length && (
        <Button className={styles['all']} onClick={() => setWantsAll(true)}>
          {t('file.showAll', { count: all.length })}
        </Button>
      )}
    </div>
  );
}

/**
 * The syntax highlighting tokens of each line. Undefined until the highlighter has loaded, or if it
 * fails to load.
 */
function useSyntaxTokens(
  lines: readonly string[],
  syntax: BundleFile['syntax'],
): readonly (readonly Token[])[] | undefined {
  const [library, setLibrary] = useState<typeof import('../../ui/code-view/highlight.ts')>();
  useEffect(() => {
    import('../../ui/code-view/highlight.ts').then(setLibrary, () => undefined);
  }, []);
  return useMemo(() => library?.highlightLines(lines.join('\n'), syntax), [library, lines, syntax]);
}

/**
 * Renders a line with syntax colours. Each placeholder value is one `<mark>`, even if it spans several
 * tokens.
 */
function highlightLine(
  tokens: readonly Token[],
  marks: ReturnType<typeof findPlaceholders>,
): ReactNode {
  const renderRange = (from: number, to: number): ReactNode => {
    let end = 0;
    return tokens.map(({ text, colour }, at) => {
      const start = end;
      end += text.length;
      const part = text.slice(Math.max(0, from - start), Math.max(0, to - start));
      return (
        part !== '' && (
          <span key={at} style={{ color: colour }}>
            {preventHyphenBreaks(part)}
          </span>
        )
      );
    });
  };
  const ends = [0, ...marks.map(({ from, text }) => from + text.length)];
  return ends.map((end, at) => (
    <span key={at}>
      {renderRange(end, marks[at]?.from ?? Infinity)}
      {marks[at] && <mark>{marks[at].text}</mark>}
    </span>
  ));
}

/**
 * The longest word, in characters, that is kept on one line. A longer one would overflow a phone's
 * screen.
 */
const longestUnbroken = 30;

/** Prevents line breaks inside hyphenated words. A wrapped `--dry-run` would read as two words. */
function preventHyphenBreaks(text: string): ReactNode {
  if (!text.includes('-')) return text;
  return text.split(/( )/).map((word, at) =>
    word.includes('-') && word.length <= longestUnbroken ? (
      <span key={at} className={styles['word']}>
        {word}
      </span>
    ) : (
      word
    ),
  );
}
