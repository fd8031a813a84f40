/** Wordings by which providers and agents report that an account has no credits left, or has reached its spending limit. */
const NO_CREDITS =
  /insufficient[_ ](?:quota|balance|credits)|credit balance is too low|out of credits|spend(?:ing)?[_ ](?:limit|cap)|quota exceeded\. check your plan and billing/i;

/** Whether an error message reports that the credits at a provider are used up. */
export function blamesCredits(message: string): boolean {
  return NO_CREDITS.test(message);
}
