import { Fragment, type ReactNode } from 'react';
import { roleWords } from '../../../../i18n/catalogs/roles.js';
import {
  ROLE_ARROWS,
  type RoleArrow,
  type RoleChange,
} from '../../../../teaching/explain/role-changes.js';
import { useAppState, useLocalizedCatalog, useWords } from '../../../ui/app-context.js';

/** Lets a line end after a Chinese comma. The labels use `word-break: keep-all`, with which WebKit does not. */
const withLineBreaks = (label: string): ReactNode =>
  label.split(/(?<=，)/).map((part, i) => (
    <Fragment key={`${i} ${part}`}>
      {part}
      <wbr />
    </Fragment>
  ));

/** The labelled arrows between the roles. An arrow that was just taken is labelled with the actual cause. */
export function RoleArrows({ changes }: { readonly changes: readonly RoleChange[] }) {
  const words = useLocalizedCatalog(roleWords);
  const { roles, facts } = useWords();
  const hasPreVote = useAppState(({ moment }) => moment.world.capabilities.includes('pre-vote'));
  const { causes } = words;
  const usualLabels: Record<RoleArrow['name'], string> = {
    start: causes.start,
    campaign: hasPreVote ? causes.preVote : causes.timeout,
    retry: hasPreVote ? causes.preVoteWon : causes.timeoutAgain,
    win: causes.majority,
    concede: words.leaderOrTerm,
    stepDown: causes.higherTerm,
  };
  return (
    <ul className="role-arrows" aria-label={words.arrows}>
      {ROLE_ARROWS.map(({ name, from, to }) => {
        const taken = changes.filter(({ arrow }) => arrow.name === name);
        const labels = [...new Set(taken.map(({ cause }) => causes[cause]))];
        const servers = [...new Set(taken.map(({ node }) => node))];
        return (
          <li key={name} data-arrow={name} data-taken={taken.length > 0}>
            <p>
              <span className="in-words">{words.arrow(roles[from], roles[to])}</span>
              {taken.length === 0 ? (
                withLineBreaks(usualLabels[name])
              ) : (
                <>
                  <mark>{withLineBreaks(labels.join(' / '))}</mark>
                  <span className="in-words">{words.takenBy(facts.grammar.list(servers))}</span>
                </>
              )}
            </p>
            <i className="role-arrow" />
          </li>
        );
      })}
    </ul>
  );
}
