import {
  message,
  renderMessage,
  verbatim,
  type Language,
  type Message,
  type Localized,
} from '../../design/model/message.ts';
import type { Diagnostic, ConditionalDiagnostic } from './diagnostic.ts';
import { ruleById } from './registry.ts';

interface Texts<Text> {
  readonly title: Text;
  readonly message: Text;
  readonly rationale: Text;
  readonly remediation: Text;
  /** Sources of the rule, in their own language. */
  readonly references: readonly string[];
}

/** The texts of a problem in all languages. */
export type DiagnosticTexts = Texts<Message>;
export type RenderedDiagnostic = Texts<string>;

/**
 * Returns the texts of a problem. If this version does not know the rule (from a saved report), the
 * ids are shown instead.
 */
export function diagnosticTextsOf({ rule: id, messageId, data }: Diagnostic): DiagnosticTexts {
  const rule = ruleById.get(id);
  const text = rule?.says[messageId];
  if (rule === undefined || text === undefined) {
    const [title, none] = [verbatim(id), verbatim('')];
    const told = verbatim(messageId);
    return { title, message: told, rationale: none, remediation: none, references: [] };
  }
  return {
    title: message(rule.title),
    message: message(text, data),
    rationale: message(rule.why),
    remediation: message(rule.remedies?.[messageId] ?? rule.remedy),
    references: rule.references,
  };
}

/** Returns the texts of a problem in one language. */
export function renderDiagnostic(diagnostic: Diagnostic, language: Language): RenderedDiagnostic {
  const texts = diagnosticTextsOf(diagnostic);
  return {
    title: renderMessage(texts.title, language),
    message: renderMessage(texts.message, language),
    rationale: renderMessage(texts.rationale, language),
    remediation: renderMessage(texts.remediation, language),
    references: texts.references,
  };
}

const uncertain: Localized = { en: '{problem} This does not apply if {condition}.' };

/**
 * Returns the message of a problem that depends on an open question, followed by “This does not
 * apply if …”.
 */
export function describeConditionalProblem(diagnostic: ConditionalDiagnostic): Message {
  return message(uncertain, {
    problem: diagnosticTextsOf(diagnostic).message,
    condition: diagnostic.unless,
  });
}
