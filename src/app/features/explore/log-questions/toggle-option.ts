/** Ticks an option, or removes its tick. The ticked ones stay in the order of `options`. */
export const withOptionToggled = <Option>(
  options: readonly Option[],
  ticked: readonly Option[],
  option: Option,
): Option[] =>
  options.filter((one) => (one === option ? !ticked.includes(one) : ticked.includes(one)));
