// # Range assignment of partitions to consumers
//
// A new member has joined a consumer group, and the group leader has to reassign the partitions. Any
// member can be the leader, so the assignment must not depend on the order in which the members joined.
//
// Implement `Shares`, which assigns the partitions from 0 to `partitions - 1`. The names in `members` are
// unique, and are compared as ordinary strings.
//
// 1. The result maps every member to its partitions. If there are no members, it is empty.
// 2. Each member gets a contiguous range of partitions in ascending order. The member whose name sorts
//    first starts at 0, and each later one starts where the previous one ended.
// 3. Every member gets the same number of partitions, which may be 0. If any partitions are left over, the
//    members whose names sort first get one extra each.
// 4. Don't modify the caller's slice.
//
// Example: with five partitions, m1 gets 0 and 1, m2 gets 2 and 3, and m3 gets 4.
//
// How it's tested: the tests check examples, then up to 20 partitions with up to six members.

package assignor

// Shares computes a consumer group's partition assignment.
func Shares(members []string, partitions int) map[string][]int {
	panic("step 1: assign each member a range")
}
