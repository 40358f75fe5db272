import type { ReactNode } from 'react';
import { renderTextSpans, type Inline } from '../../../report/blocks/inline.ts';
import { useText } from './workspace.tsx';

/** Renders inline report text with its code and bold spans. */
export function InlineText({ text }: { readonly text: Inline }): ReactNode {
  const { language } = useText();
  /* oxlint-disable react/no-array-index-key -- spans have no identity but their place */
  return renderTextSpans(text, language).map((span, at) => {
    if (span.code === true) return <code key={at}>{span.text}</code>;
    return span.strong === true ? <b key={at}>{span.text}</b> : span.text;
  });
}
