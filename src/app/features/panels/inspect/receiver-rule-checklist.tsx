import { Check as Tick, X } from 'lucide-react';
import { formatFactTitle } from '../../../../i18n/format-headlines.js';
import type { ExchangeStatus } from '../../../../teaching/explain/exchange-status.js';
import {
  reactionsToReply,
  expectedReplyOutcome,
} from '../../../../teaching/explain/reply-outcome.js';
import {
  listRpcRuleChecks,
  type RpcRuleCheck,
} from '../../../../teaching/explain/rpc-rule-checks.js';
import { RPC_NAMES } from '../../../../i18n/rpc-names.js';
import { PAPER_SECTION_BY_RULE } from '../../../../core/raft/facts.js';
import { useWords } from '../../../ui/app-context.js';
import { useMessageInspectorWords } from './use-exchange-status.js';
import { withNonBreakingPhrases } from '../../../ui/non-breaking-phrases.js';

/** Lists the rules that the receiver checked for a request, ending with the rule that decided the outcome. */
export function ReceiverRuleChecklist({
  progress: { exchange, received },
}: {
  readonly progress: ExchangeStatus;
}) {
  const words = useMessageInspectorWords();
  const { sections } = useWords();
  const checks = received === null ? [] : listRpcRuleChecks(exchange, received.facts);
  const last = checks.at(-1);
  if (last === undefined) return null;
  return (
    <section className="group">
      <h3>
        {exchange.path === '/request'
          ? words.clientRequest
          : words.receiver(RPC_NAMES[exchange.path])}
        <span className="note">{sections(PAPER_SECTION_BY_RULE[last.rule])}</span>
      </h3>
      <ol className="checks">
        {checks.map((check) => (
          <li key={check.asks} className={check.holds ? '' : 'fails'}>
            {check.holds ? (
              <Tick size={16} role="img" aria-label={words.holds} />
            ) : (
              <X size={16} role="img" aria-label={words.fails} />
            )}
            <b>{ruleNumberOf(check)}</b>
            <span>{withNonBreakingPhrases(words.check(check))}</span>
          </li>
        ))}
      </ol>
    </section>
  );
}

/** The number of the rule in its box of Figure 2, if it has one. */
function ruleNumberOf({ rule }: RpcRuleCheck): string {
  return /-(\d)$/.exec(rule)?.[1] ?? '';
}

/** The sender's reaction to the reply, or its expected reaction if the reply is still in flight. */
export function SenderReplyHandling({ progress }: { readonly progress: ExchangeStatus }) {
  const words = useMessageInspectorWords();
  const { facts } = useWords();
  const { exchange, status, received, heard } = progress;
  const { from, to, reply } = exchange;
  if (received === null) return null;
  if (heard !== null) {
    const sentences = reactionsToReply(heard.facts).map((fact) => formatFactTitle(facts, fact));
    return (
      <LabelledLine label={words.after}>
        {sentences.length === 0 ? words.nothing(from) : words.sentences(sentences)}
      </LabelledLine>
    );
  }
  if (status === 'over' && reply !== null && !exchange.lost) {
    return <LabelledLine label={words.after}>{words.unanswered}</LabelledLine>;
  }
  return (
    <LabelledLine label={words.next}>
      {words.expected(expectedReplyOutcome(exchange, received.facts), from, to)}
    </LabelledLine>
  );
}

function LabelledLine({ label, children }: { readonly label: string; readonly children: string }) {
  return (
    <p className="sender-reaction">
      <b>{label}</b> {withNonBreakingPhrases(children)}
    </p>
  );
}
