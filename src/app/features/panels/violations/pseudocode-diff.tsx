import type { BugDiffLine } from '../../../../teaching/bug-lab/bug-diffs.js';
import { useBugLabWords } from './words.js';
import './pseudocode-diff.css';

const CLASS_BY_SIGN = { '-': 'wrong', '+': 'corrected', ' ': 'both' } as const;

/**
 * Renders a pseudocode diff. Every changed line is labelled as wrong or correct for screen readers. The label is
 * visible only on the first line of each group.
 */
export function PseudocodeDiff({ lines }: { readonly lines: readonly BugDiffLine[] }) {
  const words = useBugLabWords();
  return (
    <ol className="diff" translate="no">
      {lines.map(({ sign, depth, text }, i) => (
        <li
          key={`${lines.length - i} ${text}`}
          className={CLASS_BY_SIGN[sign]}
          style={{ '--depth': depth }}
        >
          {sign !== ' ' && (
            <span className={sign === lines[i - 1]?.sign ? 'in-words' : 'which'}>
              {sign === '-' ? words.wrong : words.right}
              <span className="in-words">: </span>
            </span>
          )}
          <span className="sign" aria-hidden="true">
            {sign === '-' ? '−' : sign}
          </span>
          <code lang="en">{text}</code>
        </li>
      ))}
    </ol>
  );
}
