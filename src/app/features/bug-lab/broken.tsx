import { Suspense, useEffect } from 'react';
import { SECTIONS } from '../../../teaching/explain/proof.js';
import { tellViolation } from '../../../i18n/facts.js';
import { PROPERTIES } from '../../../core/safety/safety.js';
import { isChallenge } from '../../../teaching/scenarios/names.js';
import { useApp, useMessages, useSlice } from '../../ui/app-context.js';
import { useCaption } from '../../diagrams/headline/use-caption.js';
import { Said } from '../../diagrams/headline/headline-text.js';
import { Why } from '../../diagrams/headline/why.js';
import { useChief } from './primary-violation.js';
import { MendButton } from './mend-button.js';
import { TowardsGoal } from './towards-goal.js';

/**
 * Announces a violated safety property. At the violating event, it explains the violation; later it appears beside the
 * headline. "Why?" shows the steps that led to it.
 */
export function Broken() {
  const words = useMessages();
  const moment = useSlice((state) => state.moment);
  const { title } = useCaption();
  const isTask = useSlice(
    ({ subject }) =>
      subject !== null && (isChallenge(subject.name) || subject.challenge !== undefined),
  );
  const { violations } = moment.safety;
  const [first] = violations;
  const chief = useChief(violations);
  const here = violations.findLast(({ event }) => event === moment.world.events);
  const violation = here ?? chief;
  const name = violation && words.safety.violatedAt(words.safety.properties[violation.property]);
  const { announcer } = useApp();
  // The announcement of the event has the headline, but not the property.
  useEffect(() => {
    if (here !== undefined) announcer.say(name ?? '');
  }, [announcer, here, name]);
  if (first === undefined || violation === undefined || name === undefined) return null;
  const mend = <MendButton violation={first} />;
  const { why = '' } = tellViolation(words.facts, violation);
  const section = words.sections(SECTIONS[violation.property]);
  return (
    <Said
      title={title}
      why={words.headline.broken(name, why)}
      cite={PROPERTIES.some((one) => one === violation.property) ? `${section}, Figure 3` : section}
    >
      <Suspense>{isTask ? <TowardsGoal>{mend}</TowardsGoal> : mend}</Suspense> <Why />
    </Said>
  );
}
