import type { Assessment } from './assessment.ts';
import { cellsOfDiagnostic, type HostsCell } from './hosts-cell.ts';
import { verdictColour } from '../../verdict/statement/statement.ts';
import type { Repair } from '../../verdict/advice/advise.ts';

/** Which buttons the verdict line shows. */
export type LineButtons =
  /** The answers to the verdict's question, the favourable one first. */
  | { readonly are: 'answers'; readonly answers: Assessment['answers'] }
  | { readonly are: 'remedy'; readonly remedy: Repair }
  /** A button that opens “How do clients reach the API?” */
  | { readonly are: 'front' }
  /** A button that opens a cell in Hosts, whose value only the user can correct. */
  | { readonly are: 'cell'; readonly cell: HostsCell }
  | { readonly are: 'problems' }
  | { readonly are: 'none' };

export function verdictLineButtons({
  statement,
  remedy,
  answers,
  diagnostics,
  asksFront,
}: Assessment): LineButtons {
  if (asksFront === true) return { are: 'front' };
  if (remedy !== null) return { are: 'remedy', remedy };
  if (answers.length > 0) return { are: 'answers', answers };
  if (verdictColour(statement) === 'green' || diagnostics.length === 0) return { are: 'none' };
  const [cell] = diagnostics
    .filter(({ rule, severity }) => severity === 'error' && rule === statement.cause?.rule)
    .flatMap(cellsOfDiagnostic);
  return cell === undefined ? { are: 'problems' } : { are: 'cell', cell };
}
