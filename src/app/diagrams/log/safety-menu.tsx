import { Check, TriangleAlert, X } from 'lucide-react';
import { checkedProperties } from '../../../core/safety/safety-state.js';
import { useAppState, useWords } from '../../ui/app-context.js';
import { MenuButton } from '../../ui/menu.js';
import { useLogLayers } from './log-layers.js';
import { findSafetyWarning } from './safety-warning.js';

/** Says whether the safety properties of Figure 3, and those that capabilities add, have held. Opens their list. */
export function SafetyMenu() {
  const words = useWords();
  const { safety } = words;
  const { SafetyPropertyList } = useLogLayers();
  const violations = useAppState((state) => state.moment.safety.violations);
  const properties = checkedProperties(useAppState(({ moment }) => moment.world.capabilities));
  const broken = properties.filter((name) => violations.some(({ property }) => property === name));
  const holds = broken.length === 0;
  const warning = useAppState((state) => findSafetyWarning(state, words));
  const holding = { Icon: warning === null ? Check : TriangleAlert, text: warning ?? safety.hold };
  const { Icon, text } = holds
    ? holding
    : { Icon: X, text: safety.broken(broken.map((name) => safety.properties[name])) };
  return (
    <MenuButton
      label={safety.title}
      className={holds ? 'safety-menu' : 'safety-menu broken'}
      button={
        <span className="line">
          <Icon aria-hidden="true" />
          <span className="truncated">{text}</span>
        </span>
      }
    >
      {() => <SafetyPropertyList properties={properties} broken={broken} />}
    </MenuButton>
  );
}
