import { Check as Tick, X } from 'lucide-react';
import type { Entry } from '../../../../core/raft/node.js';
import type { Exchange } from '../../../../core/simulation/exchange.js';
import { shortCommand } from '../../../../i18n/short-command-formats.js';
import type { ExchangeStatus } from '../../../../teaching/explain/exchange-status.js';
import { termOrUnknown, UNKNOWN_VALUE } from '../../../../teaching/explain/variable-table.js';
import { useWords } from '../../../ui/app-context.js';
import { termColorClass } from '../../../ui/formatting.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useHighlightOnHoverProps, type PointedName } from '../../../ui/use-pointed-name.js';
import { FieldName } from './field-name.js';
import { useMessageInspectorWords } from './use-exchange-status.js';
import { shownExchangeOf } from '../../../../core/history/placeholder-command.js';
import { useInitialDisks } from '../../../ui/use-shown-values.js';

interface Props {
  readonly progress: ExchangeStatus;
  readonly isReply: boolean;
  /**
   * True for the compact inline form. In that form, ticks and crosses appear only on request fields that the sender
   * checked when the reply arrived.
   */
  readonly isBrief?: boolean;
}

/** The fields of a request or its reply, with a tick or a cross at those that were checked. */
export function MessageFields({
  progress: { exchange, received, heard },
  isReply,
  isBrief = false,
}: Props): Markup {
  const { request } = shownExchangeOf(exchange, useInitialDisks());
  const body: Readonly<Record<string, unknown>> = {
    ...(isReply ? exchange.reply?.body : request),
  };
  const checkOf = (name: string): boolean | undefined => {
    if (!isBrief) return (isReply ? heard : received)?.checks[name];
    return isReply ? undefined : heard?.checks[`request.${name}`];
  };
  // Hide the prevLog fields if the heartbeat named no previous entry, as happens in some other Raft implementations.
  const lacksPrevious = received?.facts.some((fact) => 'uncompared' in fact) === true;
  const fields = Object.entries(body).filter(
    ([name]) => !(lacksPrevious && name.startsWith('prevLog')),
  );
  return (
    <dl className={isBrief ? 'brief-fields' : 'message-fields'}>
      {fields.map(([name, value]) => (
        <Field
          key={name}
          name={name}
          value={value}
          holds={checkOf(name)}
          target={targetOf(name, body, exchange, isReply)}
        />
      ))}
    </dl>
  );
}

interface FieldProps {
  readonly name: string;
  readonly value: unknown;
  readonly holds: boolean | undefined;
  readonly target: PointedName | null;
}

function Field({ name, value, holds, target }: FieldProps): Markup {
  const words = useMessageInspectorWords();
  const Icon = holds ? Tick : X;
  return (
    <div className={holds === false ? 'fails' : undefined} {...useHighlightOnHoverProps(target)}>
      <dt>
        {/* Use another glossary entry for a reply's `matchIndex`, which is not the leader's variable. */}
        <FieldName field={name === 'matchIndex' ? 'vouched' : name}>{name}</FieldName>
      </dt>
      <dd>
        <b translate="no">
          {Array.isArray(value) ? <FirstEntry entries={value as Entry[]} /> : formatValue(value)}
        </b>
        {holds !== undefined && (
          <Icon
            size="1.1em"
            strokeWidth={3}
            role="img"
            aria-label={holds ? words.holds : words.fails}
          />
        )}
      </dd>
    </div>
  );
}

function formatValue(value: unknown): string {
  if (typeof value === 'number' && value < 0) return UNKNOWN_VALUE;
  return value instanceof Object ? '{…}' : String(value);
}

/** Renders the first entry, followed by a count of the remaining entries. */
function FirstEntry({ entries }: { readonly entries: readonly Entry[] }): Markup {
  const { andMore } = useWords().log;
  const [first] = entries;
  if (first === undefined) return <>[ ]</>;
  const isKnown = termOrUnknown(first.term) !== UNKNOWN_VALUE;
  return (
    <>
      <span className={`sent-entry truncated ${termColorClass(Math.max(0, first.term))}`}>
        {isKnown ? `${shortCommand(first.command)} t${first.term}` : UNKNOWN_VALUE}
      </span>
      {entries.length > 1 && <span>{andMore(entries.length - 1)}</span>}
    </>
  );
}

/** Returns what to highlight in the diagrams when the user points at a field. */
function targetOf(
  name: string,
  body: Readonly<Record<string, unknown>>,
  { from, to }: Exchange,
  isReply: boolean,
): PointedName | null {
  const value = body[name];
  const sender = isReply ? to : from;
  if (name === 'command') return { kind: 'entry', command: shortCommand(String(value)) };
  if (typeof value === 'string') return { kind: 'server', id: value };
  if (Array.isArray(value)) {
    const previous = Number(body['prevLogIndex']);
    return { kind: 'indexes', ids: [sender], from: previous + 1, to: previous + value.length };
  }
  if (typeof value !== 'number' || name === 'sequence') return null;
  if (name === 'term') return { kind: 'term', term: value };
  // A pair such as prevLogTerm and prevLogIndex describes one entry.
  const index = Number(body[name.replace(/Term$/, 'Index')]);
  return {
    kind: 'indexes',
    ids: name.startsWith('prevLog') ? [from, to] : [sender],
    from: index,
    to: index,
  };
}
