mod budgets;
mod doubts;
mod figures;
mod files;
mod stories;
mod verdicts;
