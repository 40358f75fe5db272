import type { ReactNode } from 'react';
import type { Block } from '../../../report/blocks/block.ts';
import type { Inline } from '../../../report/blocks/inline.ts';
import { InlineText } from '../../platform/react/inline-text.tsx';
import styles from './paper.module.css';

/** A sheet as readers see it, which is white in both themes. */
export function Paper({ children }: { readonly children: ReactNode }): ReactNode {
  return <article className={styles['paper']}>{children}</article>;
}

/** Headings are below the title of the dialog. */
export function Blocks({ blocks }: { readonly blocks: readonly Block[] }): ReactNode {
  // oxlint-disable-next-line react/no-array-index-key -- blocks have no identity, and no state
  return blocks.map((block, at) => <Shown key={at} block={block} />);
}

/* oxlint-disable react/no-array-index-key -- as above */
function Shown({ block }: { readonly block: Block }): ReactNode {
  const line = (text: Inline): ReactNode => <InlineText text={text} />;
  switch (block.kind) {
    case 'heading':
      return block.level === 1 ? <h3>{line(block.text)}</h3> : <h4>{line(block.text)}</h4>;
    case 'paragraph':
      return <p>{line(block.text)}</p>;
    case 'list':
      return (
        <ul>
          {block.items.map((item, at) => (
            <li key={at}>{line(item)}</li>
          ))}
        </ul>
      );
    case 'table':
      return (
        <table>
          <thead>
            <tr>
              {block.head.map((text, column) => (
                <th key={column}>{line(text)}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {block.rows.map((row, at) => (
              <tr key={at} className={at < (block.strong ?? 0) ? styles['strong'] : undefined}>
                {row.map((text, column) => (
                  <td key={column}>{line(text)}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      );
    // The page for Word has no other blocks.
    default:
      return null;
  }
}
