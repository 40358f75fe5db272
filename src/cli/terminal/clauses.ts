import {
  joinMessagesWith,
  localizedTexts,
  message,
  renderMessage,
  verbatim,
  type Language,
  type Message,
} from '../../design/model/message.ts';
import { joinWithAnd } from '../../design/model/wording/join-list.ts';

const texts = localizedTexts({ expand: 'expand to {sizes}', sequence: '{one}, then {next}' });

/** Turns the label “Move cp-2 to fra” into a part of a sentence. */
export function asClause(label: Message, language: Language): string {
  const text = renderMessage(label, language);
  return text.replace(/^[A-Z](?=[a-z]+ )/, (letter) => letter.toLowerCase());
}

/** The steps of a repair: “expand to 5 masters and 3 load balancers, then move cp-2 to fra”. */
export function stepsAsClause(labels: readonly Message[], language: Language): Message {
  const verb = renderMessage(message(texts.expand, { sizes: '' }), language);
  const steps: (string | string[])[] = [];
  for (const clause of labels.map((label) => asClause(label, language))) {
    const [last, size] = [steps.at(-1), clause.slice(verb.length).trim()];
    // A step with a comma says more than a size, such as “with 1 new zone”.
    if (!clause.startsWith(verb) || /[,，]/.test(clause)) steps.push(clause);
    else if (Array.isArray(last)) last.push(size);
    else steps.push([size]);
  }
  return joinMessagesWith(
    texts.sequence,
    steps.map((step) =>
      Array.isArray(step) ? message(texts.expand, { sizes: joinWithAnd(step) }) : verbatim(step),
    ),
  );
}
