import { ArrowLeft, ArrowRight, X } from 'lucide-react';
import { useEffect, useMemo, useRef } from 'react';
import type {
  CausalLink,
  CausalStep,
  CausalChain,
} from '../../../../teaching/explain/causes/causal-chain.js';
import { findTimerResult } from '../../../../teaching/episodes/timer-result.js';
import type { Fact } from '../../../../core/simulation/facts.js';
import { causesWords } from '../../../../i18n/catalogs/causes.js';
import { timerResultPhrases } from '../../../../i18n/describe/timer-results.js';
import type { CausesWords } from '../../../../i18n/en/causes.js';
import { formatFactHeadline } from '../../../../i18n/format-headlines.js';
import { formatWinReasons } from '../../../../i18n/format-win-reasons.js';
import { formatPhrase, joinSentences } from '../../../../i18n/phrases.js';
import { RPC_NAMES } from '../../../../i18n/rpc-names.js';
import { useAnnouncedRef } from '../../../ui/use-announced-ref.js';
import { useApp, useWords, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import { useWordsWithoutBrokenRules } from '../../../ui/use-run-words.js';
import { withNonBreakingPhrases } from '../../../ui/non-breaking-phrases.js';
import { formatMs } from '../../../ui/formatting.js';
import { findAdjacentCause, seekAdjacentCause } from './explain-actions.js';
import { causeNumberOf } from './chain-queries.js';
import { useCausalChain } from '../../../ui/use-causal-chain.js';
import './causes.css';

/** The causes of the explained event, step by step. Pressing a step jumps to it. */
export function CausesPanel() {
  const words = useLocalizedCatalog(causesWords);
  const chain = useCausalChain();
  if (chain === null) return null;
  return chain.fact === null ? (
    <UntracedEntry chain={chain} words={words} />
  ) : (
    <CauseList key={chain.effect} chain={chain} fact={chain.fact} words={words} />
  );
}

interface Props {
  readonly chain: CausalChain;
  readonly words: CausesWords;
}

function UntracedEntry({ chain: { entry, effect }, words }: Props) {
  const text = useAnnouncedRef<HTMLParagraphElement>();
  if (entry === undefined) return null;
  const describe = effect === 0 ? words.initialEntry : words.untracedEntry;
  return (
    <p className="empty" ref={text}>
      {describe(entry.node, entry.index)}
    </p>
  );
}

function CauseList({ chain, fact, words }: Props & { readonly fact: Fact }) {
  const { raftarium } = useApp();
  const { facts } = useWords();
  const currentEvent = useAppState((state) => state.moment.world.events);
  const { steps } = chain;
  const text = useAnnouncedRef<HTMLParagraphElement>();
  const currentIndex = steps.findIndex(({ event }) => event === currentEvent);
  // A race between timers that the user has set is explained as in the headline.
  const race = useMemo(
    () =>
      chain.winReasons ? findTimerResult(raftarium.run().at(chain.branch, chain.effect)) : null,
    [raftarium, chain],
  );
  const isExplained = race?.kind === 'unopposed' || race?.kind === 'contested';
  const summary = [
    ...timerResultPhrases(isExplained || race?.kind === 'earlier-reset' ? race : null).map((one) =>
      formatPhrase(facts, one),
    ),
    ...(isExplained ? [] : summarizeCauses(chain, words)),
  ];

  return (
    <div className="causes-panel">
      <header className="row spread">
        <p className="why panel-title">{formatFactHeadline(facts, fact).title}</p>
        <div className="cause-buttons line" role="group" aria-label={words.previous}>
          <AdjacentCauseButton {...{ chain, words, currentEvent }} direction={-1} />
          <span className="place">
            {currentIndex >= 0 && words.place(currentIndex + 1, steps.length)}
          </span>
          <AdjacentCauseButton {...{ chain, words, currentEvent }} direction={1} />
          <button
            type="button"
            className="icon"
            aria-label={words.close}
            title={words.close}
            onClick={() => raftarium.highlightCauses(null)}
          >
            <X size={17} />
          </button>
        </div>
      </header>
      <p className="cause-summary" ref={text}>
        {withNonBreakingPhrases(joinSentences(facts, summary))}
      </p>
      <ol aria-label={words.list}>
        {steps.toReversed().map((step) => (
          <li key={step.event}>
            <CauseItem
              step={step}
              chain={chain}
              words={words}
              isCurrent={step.event === currentEvent}
            />
          </li>
        ))}
      </ol>
    </div>
  );
}

/** Says why a server won its election. For any other event, says how far back its causes go. */
function summarizeCauses(
  { fact, steps, winReasons = [] }: CausalChain,
  words: CausesWords,
): readonly string[] {
  if (fact?.kind === 'became-leader' && winReasons.length > 0)
    return formatWinReasons(winReasons, fact.node, words);
  const [first, last] = [steps[0] as CausalStep, steps.at(-1) as CausalStep];
  return steps.length === 1 && first.ends === 'far'
    ? [words.ends.far]
    : [words.summary(steps.length - 1, formatMs(last.at - first.at))];
}

function AdjacentCauseButton({
  chain,
  direction,
  words,
  currentEvent,
}: Props & { readonly direction: 1 | -1; readonly currentEvent: number }) {
  const { raftarium } = useApp();
  const isBack = direction === -1;
  return (
    <button
      type="button"
      className="icon"
      aria-label={isBack ? words.previous : words.next}
      title={isBack ? words.previous : words.next}
      disabled={findAdjacentCause(chain, currentEvent, direction) === null}
      onClick={() => seekAdjacentCause(raftarium, chain, direction)}
    >
      {isBack ? <ArrowLeft size={17} /> : <ArrowRight size={17} />}
    </button>
  );
}

/** A step: its number, event and time, and how it led to the next one. */
function CauseItem({
  step,
  chain,
  words,
  isCurrent,
}: Props & { readonly step: CausalStep; readonly isCurrent: boolean }) {
  const { raftarium } = useApp();
  const { event, at, leads, ends } = step;
  const button = useRef<HTMLButtonElement>(null);
  const wasCurrent = useRef(isCurrent);
  // Don't scroll when the panel opens, because a violation above the list must be seen first.
  useEffect(() => {
    if (isCurrent && !wasCurrent.current) button.current?.scrollIntoView({ block: 'nearest' });
    wasCurrent.current = isCurrent;
  }, [isCurrent]);

  return (
    <button
      type="button"
      ref={button}
      className={isCurrent ? 'list-button here' : 'list-button'}
      aria-current={isCurrent ? 'step' : undefined}
      onClick={() => raftarium.seekKeepingCauses(event)}
    >
      <b className="counter">{causeNumberOf(chain, event)}</b>
      <span className="what">
        <CauseSentence step={step} words={words} />
        {event === chain.effect && <FullReason chain={chain} words={words} />}
        {leads.map((lead) => (
          <small className="detail" key={`${lead.to} ${lead.way.by}`}>
            {describeLink(lead, causeNumberOf(chain, lead.to), words)}
          </small>
        ))}
        {ends !== null && <small className="ends faint detail">{words.ends[ends]}</small>}
      </span>
      <time className="caption faint">{formatMs(at)}</time>
    </button>
  );
}

/** The details that the headline leaves out: the compared values, and each reply to a client. */
function FullReason({ chain: { fact, replies }, words }: Props) {
  const { facts } = useWordsWithoutBrokenRules();
  const reason = fact && formatFactHeadline(facts, fact).why;
  const titles = replies.map((reply) => formatFactHeadline(facts, reply).title);
  return (
    <>
      {reason && <small className="detail">{reason}</small>}
      {titles.length > 0 && <small className="detail">{titles.join(words.between)}</small>}
    </>
  );
}

function CauseSentence({ step, words }: Pick<Props, 'words'> & { readonly step: CausalStep }) {
  const { facts } = useWords();
  if (step.facts.length === 0) return <>{words.start}</>;
  return <>{step.facts.map((fact) => formatFactHeadline(facts, fact).title).join(words.between)}</>;
}

/** Says how a step led to the step with the number `to`. */
function describeLink({ way, after }: CausalLink, to: number, words: CausesWords): string {
  if (way.by === 'state') return words.causeKinds[way.stateKind](to);
  const ms = Math.round(after);
  if (way.by === 'timer') return words.timer(to, ms);
  const { exchange } = way.flight;
  const { path, phase } = exchange;
  if (phase === 'reply') return words.reply(to, ms);
  return path === '/request' ? words.forwarded(to, ms) : words.rpc(RPC_NAMES[path], to, ms);
}
