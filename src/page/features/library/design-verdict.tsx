import { useEffect, useState, type ReactNode } from 'react';
import type { Topology } from '../../../design/model/topology.ts';
import {
  asSentences,
  fullVerdictText,
  type SaidVerdict,
} from '../../../verdict/statement/statement.ts';
import { createJobClient } from '../../platform/jobs/client.ts';
import { severityOfColour } from '../../platform/react/severity-of-colour.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useText } from '../../platform/react/workspace.tsx';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import styles from './library.module.css';
import { texts } from './texts.ts';

interface VerdictRequest {
  readonly topology: Topology;
  /** Gets the verdict, or the message of an error. */
  readonly answer: (verdict: SaidVerdict | string) => void;
}

// All rows take turns at one worker, because `useJob` would start one for each.
const waiting = new Set<VerdictRequest>();
// A row that returns after a search has its verdict at once, so the rows below it do not move.
const verdicts = new WeakMap<Topology, SaidVerdict | string>();
const client = createJobClient('verdict', { onResult: answerRequests, onError: answerRequests });

function answerRequests(verdict: SaidVerdict | string, topology: Topology): void {
  verdicts.set(topology, verdict);
  for (const request of waiting) {
    if (request.topology !== topology) continue;
    waiting.delete(request);
    request.answer(verdict);
  }
  judgeNextDesign();
}

function judgeNextDesign(): void {
  const [next] = waiting;
  if (next === undefined) client.dispose();
  else client.ask(next.topology);
}

/** The verdict of a listed design. Its line keeps its height while the verdict is computed. */
export function DesignVerdict({ topology }: { topology: Topology }): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const [known, setKnown] = useState<{ of: Topology; verdict: SaidVerdict | string }>();
  useEffect(() => {
    if (verdicts.has(topology)) return undefined;
    const request: VerdictRequest = {
      topology,
      answer: (verdict) => setKnown({ of: topology, verdict }),
    };
    waiting.add(request);
    if (waiting.size === 1) judgeNextDesign();
    return () => {
      waiting.delete(request);
      if (waiting.size === 0) client.dispose();
    };
  }, [topology]);
  const verdict = known?.of === topology ? known.verdict : verdicts.get(topology);
  if (verdict === undefined) return <span className={styles['verdict']} aria-busy />;
  if (typeof verdict === 'string')
    return <span className={styles['verdict']}>{t('notJudged', { error: verdict })}</span>;
  const { colour, incomplete, sentence } = verdict;
  return (
    <span className={styles['verdict']} title={say(fullVerdictText(verdict))}>
      <SeverityIcon severity={severityOfColour(colour)} size={13} />
      <span>{say(incomplete === undefined ? sentence : asSentences([incomplete, sentence]))}</span>
    </span>
  );
}
